package io.genericark.kithost.jar;

import java.sql.Driver;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Services that shared classes look for once in a process, in the jar that asks first. Here they are set up so that the order does not matter. */
final class SharedServices {
    private static final Logger LOG = LoggerFactory.getLogger(SharedServices.class);

    private SharedServices() {}

    /**
     * Prepares the JVM-wide services for a jar. Call it before any code of the jar runs, with its class loader as the
     * context class loader.
     */
    static void prepare(KitClassLoader jar) {
        System.getProperties()
                .putIfAbsent(
                        "software.amazon.awssdk.http.service.impl",
                        "software.amazon.awssdk.http.urlconnection.UrlConnectionSdkHttpService");
        if (jar.getResource("META-INF/services/java.sql.Driver") != null) {
            registerDrivers(jar);
        }
    }

    /** A driver registers itself when it is loaded. {@code DriverManager} gives each caller only the drivers of its own class loader. */
    private static void registerDrivers(KitClassLoader jar) {
        try {
            ServiceLoader.load(Driver.class, jar)
                    .forEach(driver ->
                            LOG.debug("JDBC driver {}", driver.getClass().getName()));
        } catch (ServiceConfigurationError | LinkageError e) { // the kit may not need it
            LOG.warn("a JDBC driver in {} cannot be loaded: {}", jar.getURLs()[0], e.toString());
        }
    }
}
