package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** Accounts and security descriptors. Thread-safe; looking up a name may ask a domain controller. */
final class Security {

    static final String ADMINISTRATORS = "S-1-5-32-544";
    private static final int SDDL_REVISION_1 = 1;
    private static final int SE_FILE_OBJECT = 1;
    private static final int SE_KERNEL_OBJECT = 6;
    private static final int OWNER_AND_DACL = 0x1 | 0x4;
    private static final int UNPROTECTED_DACL = 0x20000004;
    private static final int PROTECTED_DACL = 0x80000004;
    private static final int TOKEN_QUERY = 8;
    private static final int TOKEN_USER = 1;
    private static final int ERROR_NONE_MAPPED = 1332;
    /** What {@code GetCurrentThread} returns. */
    private static final long CURRENT_THREAD = -2;

    private static final int BUFFER_BYTES = 1024;
    private static final int SECURITY_ATTRIBUTES_BYTES = 24;
    private static final long SECURITY_ATTRIBUTES_DESCRIPTOR = 8;

    private Security() {}

    /** The SID of this process's user. */
    static String ownSid() throws IOException {
        try (var win = new Win32()) {
            var token = win.allocate(Long.BYTES);
            win.require("OpenProcessToken", Win32.CURRENT_PROCESS, TOKEN_QUERY, token);
            try (var open = new Handle(token.get(JAVA_LONG, 0))) {
                return userOf(win, open);
            }
        }
    }

    /** @param isAdministrator as {@link #isAdministrator} */
    record Client(String sid, boolean isAdministrator) {}

    /** The client that wrote what was last read from a pipe. For a platform thread, which takes the client's identity for a moment. */
    static Client client(Win32 win, long pipe) throws IOException {
        var token = win.allocate(Long.BYTES);
        win.require("ImpersonateNamedPipeClient", pipe);
        try {
            win.require("OpenThreadToken", CURRENT_THREAD, TOKEN_QUERY, 1, token);
        } finally {
            if (win.call("RevertToSelf") == 0) {
                Runtime.getRuntime().halt(1); // as Microsoft advises: this thread would go on as the client
            }
        }
        try (var open = new Handle(token.get(JAVA_LONG, 0))) {
            return new Client(userOf(win, open), isAdministrator(open.value()));
        }
    }

    private static String userOf(Win32 win, Handle token) throws IOException {
        var user = win.allocate(BUFFER_BYTES);
        win.require("GetTokenInformation", token.value(), TOKEN_USER, user, BUFFER_BYTES, win.dword(0));
        return sidText(win, user.get(JAVA_LONG, 0));
    }

    private static String sidText(Win32 win, long sid) throws IOException {
        var text = win.allocate(Long.BYTES);
        win.require("ConvertSidToStringSidW", sid, text);
        return win.takeText(text);
    }

    /** {@code DOMAIN\name}; the SID itself if it has no name. */
    static String nameOf(String sid) throws IOException {
        try (var win = new Win32()) {
            var binary = win.allocate(Long.BYTES);
            win.require("ConvertStringSidToSidW", sid, binary);
            var name = win.allocate(BUFFER_BYTES);
            var domain = win.allocate(BUFFER_BYTES);
            int found = win.call(
                    "LookupAccountSidW",
                    0,
                    binary.get(JAVA_LONG, 0),
                    name,
                    win.dword(BUFFER_BYTES / 2),
                    domain,
                    win.dword(BUFFER_BYTES / 2),
                    win.dword(0));
            win.free(binary);
            return found == 0 ? sid : Win32.text(domain) + "\\" + Win32.text(name);
        }
    }

    /** @throws UserPrincipalNotFoundException if there is no such user or group */
    static String sidOf(String account) throws IOException {
        try (var win = new Win32()) {
            var sid = win.allocate(BUFFER_BYTES);
            if (win.call(
                            "LookupAccountNameW",
                            0,
                            account,
                            sid,
                            win.dword(BUFFER_BYTES),
                            win.allocate(BUFFER_BYTES),
                            win.dword(BUFFER_BYTES / 2),
                            win.dword(0))
                    == 0) {
                throw win.error() == ERROR_NONE_MAPPED
                        ? new UserPrincipalNotFoundException(account)
                        : win.failure("cannot look up " + account);
            }
            return sidText(win, sid.address());
        }
    }

    /**
     * True for the system, and for an administrator in an elevated process.
     *
     * @param token an impersonation token; 0 for this process
     */
    private static boolean isAdministrator(long token) throws IOException {
        try (var win = new Win32()) {
            var sid = win.allocate(Long.BYTES);
            win.require("ConvertStringSidToSidW", ADMINISTRATORS, sid);
            var isMember = win.dword(0);
            try {
                win.require("CheckTokenMembership", token, sid.get(JAVA_LONG, 0), isMember);
            } finally {
                win.free(sid);
            }
            return isMember.get(JAVA_INT, 0) != 0;
        }
    }

    /**
     * The descriptor of an object that inherits no rights, and is for the system, the administrators and this user. An administrator is not
     * named, so that the node finds no stranger in what another administrator has created.
     *
     * @param flags of its entries, such as {@code OICI} for what is created in a directory
     * @param rights such as {@code FA} for all rights to a file
     */
    static String privateDescriptor(String flags, String rights) throws IOException {
        String entry = "(A;" + flags + ";" + rights + ";;;";
        String dacl = "D:P" + entry + "SY)" + entry + "BA)";
        return isAdministrator(0) ? "O:BA" + dacl : dacl + entry + ownSid() + ")";
    }

    /** A {@code SECURITY_ATTRIBUTES} with this descriptor, for a handle that is not inherited. */
    static MemorySegment attributes(Win32 win, String sddl) throws IOException {
        var attributes = win.allocate(SECURITY_ATTRIBUTES_BYTES);
        attributes.set(JAVA_INT, 0, SECURITY_ATTRIBUTES_BYTES);
        attributes.set(
                JAVA_LONG, SECURITY_ATTRIBUTES_DESCRIPTOR, descriptor(win, sddl).address());
        return attributes;
    }

    /** Converts SDDL to a security descriptor, which is self-relative and so can be copied. */
    private static MemorySegment descriptor(Win32 win, String sddl) throws IOException {
        var pointer = win.allocate(Long.BYTES);
        var size = win.dword(0);
        win.require("ConvertStringSecurityDescriptorToSecurityDescriptorW", sddl, SDDL_REVISION_1, pointer, size);
        int bytes = size.get(JAVA_INT, 0);
        var copy = win.allocate(bytes).copyFrom(Win32.at(pointer.get(JAVA_LONG, 0), bytes));
        win.free(pointer);
        return copy;
    }

    /** The owner and the DACL of a file, as SDDL. */
    static String descriptorOf(Path file) throws IOException {
        try (var win = new Win32()) {
            var pointer = win.allocate(Long.BYTES);
            int error = win.call(
                    "GetNamedSecurityInfoW",
                    WindowsFiles.name(file),
                    SE_FILE_OBJECT,
                    OWNER_AND_DACL,
                    0,
                    0,
                    0,
                    0,
                    pointer);
            if (error != 0) {
                throw Win32.failure(file, error);
            }
            return takeDescriptor(win, pointer);
        }
    }

    private static String takeDescriptor(Win32 win, MemorySegment pointer) throws IOException {
        var text = win.allocate(Long.BYTES);
        try {
            win.require(
                    "ConvertSecurityDescriptorToStringSecurityDescriptorW",
                    pointer.get(JAVA_LONG, 0),
                    SDDL_REVISION_1,
                    OWNER_AND_DACL,
                    text,
                    0);
        } finally {
            win.free(pointer);
        }
        return win.takeText(text);
    }

    /** Gives a file the DACL of a descriptor. Unless that is protected, the file also inherits from its directory. */
    static void setDacl(Path file, String sddl) throws IOException {
        try (var win = new Win32()) {
            var dacl = win.allocate(Long.BYTES);
            win.require("GetSecurityDescriptorDacl", descriptor(win, sddl), win.dword(0), dacl, win.dword(0));
            int error = win.call(
                    "SetNamedSecurityInfoW",
                    WindowsFiles.name(file),
                    SE_FILE_OBJECT,
                    sddl.contains("D:P") ? PROTECTED_DACL : UNPROTECTED_DACL,
                    0,
                    0,
                    dacl.get(JAVA_LONG, 0),
                    0);
            if (error != 0) {
                throw Win32.failure(file, error);
            }
        }
    }

    /** Any user can create a pipe or a job under a name that is free. Refuses one that neither an administrator nor this user has created. */
    static void requireOurs(Handle object, String what) throws IOException {
        AccessList list = object.use((win, handle) -> {
            var pointer = win.allocate(Long.BYTES);
            int error = win.call("GetSecurityInfo", handle, SE_KERNEL_OBJECT, OWNER_AND_DACL, 0, 0, 0, 0, pointer);
            if (error != 0) {
                throw new IOException("cannot read the owner of " + what + ": " + Win32.describe(error));
            }
            return AccessList.parse(takeDescriptor(win, pointer));
        });
        if (!list.isOurs(ownSid())) {
            throw new IOException(what + " belongs to " + list.owner() + ", who is not an administrator");
        }
    }
}
