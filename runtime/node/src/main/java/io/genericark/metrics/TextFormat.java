package io.genericark.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** The formats in which metrics are written. */
enum TextFormat {
    /** The OpenMetrics format, for clients that ask for it, as Prometheus does. */
    OPEN_METRICS,
    /** The older text format of Prometheus, which every client reads. */
    PROMETHEUS;

    private ExpositionFormatWriter writer() {
        return switch (this) {
            case OPEN_METRICS -> OpenMetricsTextFormatWriter.create();
            case PROMETHEUS -> PrometheusTextFormatWriter.create();
        };
    }

    /** @param accept the header of an HTTP request; null when it has none */
    static TextFormat accepted(@Nullable String accept) {
        return accept != null && OPEN_METRICS.writer().accepts(accept) ? OPEN_METRICS : PROMETHEUS;
    }

    String contentType() {
        return writer().getContentType();
    }

    String text(MetricSnapshots metrics) {
        var text = new ByteArrayOutputStream();
        try {
            writer().write(text, metrics);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString(UTF_8);
    }
}
