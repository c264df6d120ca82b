package io.genericark.authoring.conformance;

import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.authoring.KitChoice;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.KitInfo;
import java.util.List;
import java.util.Optional;

/** Tests of a kit's description. */
final class Description {

    private Description() {}

    static String isCompleteAndStable(KitFixture fixture) throws Exception {
        KitInfo kit = fixture.kit();
        KitDescriptor said = kit.descriptor();
        if (said.summary().isBlank()) {
            throw new Broken("the kit has no summary", "describe in one sentence what it puts in service");
        }
        List<String> helpless = said.parameters().stream()
                .filter(parameter -> parameter.help().isBlank())
                .map(ParameterSpec::name)
                .toList();
        if (!helpless.isEmpty()) {
            throw new Broken(
                    "parameters without help: " + String.join(", ", helpless),
                    "describe what each one does, and its unit");
        }
        Optional<KitInfo> again = again(fixture);
        if (!again.equals(Optional.of(kit))) {
            throw new Broken(
                    "loaded a second time, the kit describes itself differently: "
                            + again.map(KitInfo::toString).orElse("no kit"),
                    "keep time, random values and the environment out of the description");
        }
        return said.parameters().size() + " parameters";
    }

    private static Optional<KitInfo> again(KitFixture fixture) throws Exception {
        TrialHost.Place place = fixture.place();
        try (TrialHost second = TrialHost.start(TrialHost.Place.of(
                        place.scripts(),
                        place.plugins(),
                        place.secrets(),
                        place.directory().resolve("second"),
                        place.python())
                .only(place.wanted()))) {
            return KitChoice.find(second.ready(), fixture.kit().descriptor().name());
        }
    }
}
