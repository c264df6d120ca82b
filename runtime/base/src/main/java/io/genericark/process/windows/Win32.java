package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_CHAR;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls functions of kernel32, advapi32 and iphlpapi, and owns the memory of their arguments. For one thread.
 *
 * <p>64-bit Windows passes every integer, handle and pointer in 64 bits, so the number of arguments is all that a call must know of a
 * function. An argument is a number, a segment, or a string, which is passed as UTF-16; 0 stands for {@code NULL} and {@code FALSE}.
 */
@SuppressWarnings("restricted") // calling C is the purpose
final class Win32 implements AutoCloseable {
    static final int ERROR_FILE_NOT_FOUND = 2;
    static final int ERROR_PATH_NOT_FOUND = 3;
    static final int ERROR_ACCESS_DENIED = 5;
    static final int ERROR_FILE_EXISTS = 80;
    static final int ERROR_BROKEN_PIPE = 109;
    static final int ERROR_ALREADY_EXISTS = 183;
    static final long INVALID_HANDLE_VALUE = -1;
    /** What {@code GetCurrentProcess} returns. */
    static final long CURRENT_PROCESS = -1;

    private static final int FROM_SYSTEM_WITHOUT_INSERTS = 0x1200;
    private static final int MESSAGE_CHARACTERS = 512;
    private static final SymbolLookup LIBRARIES = SymbolLookup.libraryLookup("kernel32", Arena.global())
            .or(SymbolLookup.libraryLookup("advapi32", Arena.global()))
            .or(SymbolLookup.libraryLookup("iphlpapi", Arena.global()));
    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long LAST_ERROR = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("GetLastError"));
    private static final Map<String, MemorySegment> FUNCTIONS = new ConcurrentHashMap<>();
    private static final Map<Integer, MethodHandle> BY_ARITY = new ConcurrentHashMap<>();

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = arena.allocate(CALL_STATE);

    /** Calls a function that returns 32 bits, such as a {@code BOOL} or a {@code DWORD}. */
    int call(String function, Object... arguments) {
        return (int) callForHandle(function, arguments);
    }

    /** Calls a function that returns 64 bits. */
    long callForHandle(String function, Object... arguments) {
        long[] words = new long[arguments.length];
        for (int i = 0; i < words.length; i++) {
            words[i] = switch (arguments[i]) {
                case Number number -> number.longValue();
                case MemorySegment segment -> segment.address();
                case String text -> wide(text).address();
                default -> throw new IllegalArgumentException(function + " cannot take " + arguments[i]);
            };
        }
        MemorySegment address = FUNCTIONS.computeIfAbsent(function, LIBRARIES::findOrThrow);
        MethodHandle downcall = BY_ARITY.computeIfAbsent(words.length, Win32::downcall);
        try {
            return (long) downcall.invokeExact(address, state, words);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(function, e);
        }
    }

    private static MethodHandle downcall(int arity) {
        MemoryLayout[] words = new MemoryLayout[arity];
        Arrays.fill(words, JAVA_LONG);
        return Linker.nativeLinker()
                .downcallHandle(FunctionDescriptor.of(JAVA_LONG, words), Linker.Option.captureCallState("GetLastError"))
                .asSpreader(long[].class, arity);
    }

    /** Calls a function that returns {@code FALSE} when it fails. */
    void require(String function, Object... arguments) throws IOException {
        if (call(function, arguments) == 0) {
            throw failure(function);
        }
    }

    /** {@code GetLastError} after the last call. */
    int error() {
        return state.get(JAVA_INT, LAST_ERROR);
    }

    IOException failure(String what) {
        return new IOException(what + ": " + describe(error()));
    }

    /** The exception that the JDK would throw for an error with a file. */
    static IOException failure(Path file, int error) {
        return switch (error) {
            case ERROR_FILE_NOT_FOUND, ERROR_PATH_NOT_FOUND -> new NoSuchFileException(file.toString());
            case ERROR_ACCESS_DENIED -> new AccessDeniedException(file.toString());
            case ERROR_FILE_EXISTS, ERROR_ALREADY_EXISTS -> new FileAlreadyExistsException(file.toString());
            default -> new FileSystemException(file.toString(), null, describe(error));
        };
    }

    static String describe(int error) {
        try (var win = new Win32()) {
            var message = win.allocate(2L * MESSAGE_CHARACTERS);
            var _ = win.call(
                    "FormatMessageW", FROM_SYSTEM_WITHOUT_INSERTS, 0, error, 0, message, MESSAGE_CHARACTERS, 0);
            return (text(message).strip().replaceFirst("\\.$", "") + " (error " + error + ")").strip();
        }
    }

    /** Zeroed, and aligned for any structure. */
    MemorySegment allocate(long bytes) {
        return arena.allocate(bytes, Long.BYTES);
    }

    MemorySegment dword(int value) {
        return arena.allocateFrom(JAVA_INT, value);
    }

    MemorySegment wide(String text) {
        return arena.allocateFrom(text, StandardCharsets.UTF_16LE);
    }

    /** Memory of the system, valid until the caller frees it. */
    static MemorySegment at(long address, long bytes) {
        return MemorySegment.ofAddress(address).reinterpret(bytes);
    }

    static String text(MemorySegment wide) {
        return wide.getString(0, StandardCharsets.UTF_16LE);
    }

    /** The string that a pointer in this place points to. */
    static String textAt(MemorySegment structure, long offset) {
        long address = structure.get(JAVA_LONG, offset);
        StringBuilder text = new StringBuilder();
        MemorySegment wide = at(address, Integer.MAX_VALUE);
        for (long i = 0; wide.getAtIndex(JAVA_CHAR, i) != 0; i++) { // one by one: nothing after its end may be read
            text.append(wide.getAtIndex(JAVA_CHAR, i));
        }
        return text.toString();
    }

    /** Reads a string that the system has allocated for the caller, and frees it. */
    String takeText(MemorySegment pointer) {
        String text = textAt(pointer, 0);
        free(pointer);
        return text;
    }

    void free(MemorySegment pointer) {
        var _ = callForHandle("LocalFree", pointer.get(JAVA_LONG, 0));
    }

    @Override
    public void close() {
        arena.close();
    }
}
