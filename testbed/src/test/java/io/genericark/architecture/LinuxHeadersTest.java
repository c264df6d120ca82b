package io.genericark.architecture;

import static io.genericark.testing.Prerequisites.requireProgram;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.genericark.process.Signals;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the constants, structure layouts and prototypes that our code assumes with the headers of Linux and glibc. A compiler for each
 * processor evaluates them as assertions, so nothing has to run there.
 *
 * <p>In a class that uses {@code java.lang.foreign}, a numeric constant has its name in C, or is listed here. A method handle is a
 * constant with the name of its function.
 */
@Tag("long")
class LinuxHeadersTest {
    private static final Path ROOT = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));

    /** What must hold in C for a constant that has no name there. {@code $} is its value. */
    private static final Map<String, String> CONDITIONS = Map.ofEntries(
            entry("ADVERTISEMENT", "(unsigned char) $ == ND_NEIGHBOR_ADVERT"),
            entry("EVENTS", "$ == offsetof(pollfd, events) && sizeof(pollfd::events) == 2"),
            entry("HEADER_BYTES", "$ == sizeof(icmp6_hdr)"),
            entry("L_LINGER", "INT_AT($, linger, l_linger)"),
            entry("NONBLOCK_AND_CLOEXEC", "$ == (SOCK_NONBLOCK | SOCK_CLOEXEC)"),
            entry("NOT_SYNCHRONISED", "$ == TIME_ERROR"),
            entry("OPTION_INTS", "$ * 4 >= sizeof(ucred) && $ * 4 >= sizeof(linger)"),
            entry("OPTIONS_AT", "$ == sizeof(nd_neighbor_advert)"),
            entry("PASSWD_BYTES", "$ >= sizeof(passwd)"),
            entry("PATH_AT", "$ == offsetof(sockaddr_un, sun_path)"),
            entry("PATH_BYTES", "$ == sizeof(sockaddr_un::sun_path)"),
            entry("POLLFD_BYTES", "$ == sizeof(pollfd)"),
            entry("PW_NAME_AT", "$ == offsetof(passwd, pw_name)"),
            entry("REVENTS", "$ == offsetof(pollfd, revents) && sizeof(pollfd::revents) == 2"),
            entry("SIN6_ADDR_AT", "$ == offsetof(sockaddr_in6, sin6_addr)"),
            entry("SIN6_SCOPE_ID_AT", "$ == offsetof(sockaddr_in6, sin6_scope_id)"),
            entry("SIN_ADDR_AT", "$ == offsetof(sockaddr_in, sin_addr)"),
            entry("SOCKADDR_IN6_BYTES", "$ == sizeof(sockaddr_in6)"),
            entry("SOLICITATION", "(unsigned char) $ == ND_NEIGHBOR_SOLICIT"),
            entry("SOURCE_HARDWARE", "$ == ND_OPT_SOURCE_LINKADDR"),
            entry("SYS_PIDFD_OPEN", "$ == SYS_pidfd_open"),
            entry("TARGET_AT", "$ == offsetof(nd_neighbor_advert, nd_na_target)"),
            entry("TARGET_HARDWARE", "$ == ND_OPT_TARGET_LINKADDR"),
            entry("TIMESPEC_LONGS", "$ * 8 == sizeof(timespec)"),
            entry("TIMEX_BYTES", "$ >= sizeof(timex)"),
            entry("TV_NSEC", "LONG_AT($, timespec, tv_nsec)"),
            entry("TV_SEC", "LONG_AT($, timespec, tv_sec)"),
            entry("UCRED_PID", "INT_AT($, ucred, pid)"),
            entry("UCRED_UID", "INT_AT($, ucred, uid)"));

    /** Constants that we choose, or that a protocol or the JDK sets. */
    private static final Set<String> NOT_FROM_C = Set.of(
            "ERRNO_AT",
            "FAILED",
            "HARDWARE_BYTES",
            "HOPS",
            "LARGE_BYTES",
            "LEAST",
            "LONGEST_MESSAGE",
            "LONGEST_REPLY",
            "MARK",
            "MOST_READS",
            "NICE",
            "NO_LOGIN",
            "OPTION_UNIT",
            "OVERRIDE",
            "PATIENCE_SECONDS",
            "RECEIVE_MICROS",
            "STRINGS_BYTES",
            "TAB_PATIENCE_SECONDS",
            "TOKEN_BYTES",
            "UNREACHABLE");

    /** A signature has a letter for the result and for each parameter: I for 4 bytes, J for 8, P for an address. */
    private static final String PRELUDE = """
            #include <cstddef>
            #include <string_view>
            #include <type_traits>
            #include <errno.h>
            #include <locale.h>
            #include <malloc.h>
            #include <net/if.h>
            #include <netinet/icmp6.h>
            #include <netinet/in.h>
            #include <poll.h>
            #include <pwd.h>
            #include <sched.h>
            #include <signal.h>
            #include <stdlib.h>
            #include <sys/eventfd.h>
            #include <sys/ioctl.h>
            #include <sys/mman.h>
            #include <sys/ptrace.h>
            #include <sys/resource.h>
            #include <sys/socket.h>
            #include <sys/syscall.h>
            #include <sys/timex.h>
            #include <sys/un.h>
            #include <sys/wait.h>
            #include <time.h>
            #include <unistd.h>

            #define INT_AT(index, type, field) (index * 4 == offsetof(type, field) && sizeof(type::field) == 4)
            #define LONG_AT(index, type, field) (index * 8 == offsetof(type, field) && sizeof(type::field) == 8)

            template <class T> constexpr char letter = std::is_pointer_v<T> ? 'P' : sizeof(T) == 4 ? 'I' : sizeof(T) == 8 ? 'J' : '?';
            template <class... T> constexpr char letters[] = {letter<T>..., 0};
            template <class R, class... A> constexpr bool has(R (*)(A...), std::string_view signature) {
                return signature == letters<R, A...>;
            }
            template <class R, class... A> constexpr bool has(R (*)(A..., ...), std::string_view signature) {
                return signature.starts_with(letters<R, A...>);
            }

            // Structures that the code fills from their beginning, without offsets.
            static_assert(INT_AT(0, sched_param, sched_priority) && sizeof(sched_param) == 4);
            static_assert(INT_AT(0, pollfd, fd));
            static_assert(LONG_AT(0, timeval, tv_sec) && LONG_AT(1, timeval, tv_usec) && sizeof(timeval) == 16);
            static_assert(offsetof(sockaddr, sa_family) == 0 && sizeof(sa_family_t) == 2);
            static_assert(offsetof(winsize, ws_col) == 2 && sizeof(winsize::ws_col) == 2);
            static_assert(sizeof(socklen_t) == 4 && sizeof(eventfd_t) == 8);
            """;

    private static final Pattern PERL_CONSTANTS = Pattern.compile("(?m)^my \\(([$A-Z_, ]+)\\) = \\(([\\dxa-f, ]+)\\);");
    private static final Pattern PERL_SIGNALS = Pattern.compile("(?m)^my %SIGNALS = \\((.*)\\);");

    private static final List<String> ASSERTIONS = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeAll
    static void readOurCode() throws Exception {
        var callers = new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(
                                location -> !location.contains("/windows/") && !location.contains("-tests.jar"))
                        .importPackages("io.genericark")
                        .stream()
                        .filter(LinuxHeadersTest::callsC)
                        .map(type -> type.reflect().getNestHost())
                        .distinct()
                        .toList();
        for (var caller : callers) {
            for (var member : caller.getNestMembers()) {
                for (var field : member.getDeclaredFields()) {
                    read(field);
                }
            }
        }
        var number = Signals.Signal.class.getDeclaredField("number");
        number.setAccessible(true);
        for (var signal : Signals.Signal.values()) {
            constant("Signals", "SIG" + signal.name(), number.getInt(signal));
        }
        readPerl(Files.readString(ROOT.resolve("ark.pl")));
    }

    private static boolean callsC(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                .anyMatch(use -> use.getTargetClass().getPackageName().equals("java.lang.foreign"));
    }

    private static void read(Field field) throws IllegalAccessException {
        if (!Modifier.isStatic(field.getModifiers()) || !Modifier.isFinal(field.getModifiers())) {
            return;
        }
        field.setAccessible(true);
        var owner = field.getDeclaringClass().getNestHost().getSimpleName();
        var value = field.get(null);
        if (value instanceof Number number) {
            constant(owner, field.getName(), number.longValue());
        } else if (value instanceof MethodHandle handle) {
            var function = field.getName().toLowerCase(Locale.ROOT);
            require(owner, field.getName(), "has(" + function + ", \"" + signature(handle) + "\")");
        }
    }

    /** The first parameter of a handle is for {@code errno}. */
    private static String signature(MethodHandle handle) {
        var letters = Map.of(int.class, "I", long.class, "J", MemorySegment.class, "P");
        return Stream.concat(
                        Stream.of(handle.type().returnType()),
                        handle.type().parameterList().stream().skip(1))
                .map(type -> letters.getOrDefault(type, type.getName()))
                .collect(Collectors.joining());
    }

    private static void readPerl(String script) {
        PERL_CONSTANTS.matcher(script).results().forEach(line -> {
            var names = items(line, 1);
            var values = items(line, 2);
            for (var i = 0; i < names.length; i++) {
                constant("ark.pl", names[i].substring(1), Long.decode(values[i]));
            }
        });
        for (var signal :
                items(PERL_SIGNALS.matcher(script).results().findFirst().orElseThrow(), 1)) {
            var pair = signal.split(" => ", -1);
            constant("ark.pl", "SIG" + pair[0], Long.parseLong(pair[1]));
        }
    }

    private static String[] items(MatchResult match, int group) {
        return Objects.requireNonNull(match.group(group)).split(", ", -1);
    }

    private static void constant(String owner, String name, long value) {
        if (!NOT_FROM_C.contains(name)) {
            require(owner, name, CONDITIONS.getOrDefault(name, "$ == " + name).replace("$", Long.toString(value)));
        }
    }

    private static void require(String owner, String name, String condition) {
        ASSERTIONS.add("static_assert(%s, \"%s.%s\");".formatted(condition, owner, name));
    }

    @ParameterizedTest
    @CsvSource({"x86_64, g++", "aarch64, g++-aarch64-linux-gnu"})
    void ourCodeAgreesWithTheHeaders(String processor, String debianPackage) throws Exception {
        requireProgram(processor + "-linux-gnu-g++", debianPackage);

        assertThat(String.join("\n", ASSERTIONS))
                .contains(
                        "PidDescriptors.SYS_PIDFD_OPEN",
                        "SocketPeer.GETSOCKOPT",
                        "NeighbourDiscovery.SO_RCVTIMEO",
                        "ark.pl.TIOCGWINSZ")
                .contains(CONDITIONS.keySet().stream()
                        .map(name -> "." + name + '"')
                        .toList());
        assertThat(errors(processor, ASSERTIONS)).isEmpty();
    }

    @Test
    void whatHoldsOnlyOnX86AndAWrongPrototypeAreFound() throws Exception {
        requireProgram("aarch64-linux-gnu-g++", "g++-aarch64-linux-gnu");

        assertThat(errors(
                        "aarch64",
                        List.of(
                                "static_assert(62 == SYS_kill, \"number\");",
                                "static_assert(has(poll, \"IPII\"), \"prototype\");")))
                .contains("static assertion failed: number", "static assertion failed: prototype");
    }

    private String errors(String processor, List<String> assertions) throws IOException, InterruptedException {
        var source =
                Files.writeString(directory.resolve("assertions.cc"), PRELUDE + String.join("\n", assertions) + "\n");
        var compiler = new ProcessBuilder(
                        processor + "-linux-gnu-g++", "-std=c++20", "-fsyntax-only", "-w", source.toString())
                .redirectErrorStream(true);
        compiler.environment().put("LC_ALL", "C");
        var process = compiler.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? "" : "the compiler failed:\n" + output;
    }
}
