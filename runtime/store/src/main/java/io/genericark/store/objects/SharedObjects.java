package io.genericark.store.objects;

import io.genericark.store.SharedObject;
import io.genericark.store.aws.AwsEnvironment;
import io.genericark.store.directory.DirectoryObject;
import io.genericark.store.s3.S3Object;
import java.time.Duration;
import java.util.function.Supplier;

/** Opens the shared object that the configuration names. */
public final class SharedObjects {
    private SharedObjects() {}

    /**
     * Opens the object without a request to it: problems show with the first call.
     *
     * @param environment that of this process, with the node's secrets; not asked for a directory
     * @param within the longest time that a call may take
     */
    public static SharedObject open(StoreAddress address, Supplier<AwsEnvironment> environment, Duration within) {
        return switch (address) {
            case StoreAddress.InS3 s3 -> new S3Object(s3.object(), environment.get(), within);
            case StoreAddress.InDirectory shared -> new DirectoryObject(shared.directory(), within);
        };
    }
}
