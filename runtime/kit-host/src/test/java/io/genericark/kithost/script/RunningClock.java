package io.genericark.kithost.script;

import io.genericark.api.KitContext;
import io.genericark.api.RecoveryKit;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the time of a remove pass, as on a node. The clock of a {@link io.genericark.api.ContractContext} stands still, so a script
 * would never reach the end of the grace period after which it kills its service.
 */
final class RunningClock {

    private RunningClock() {}

    /** A script kit with all its abilities, whose remove sees less and less time left. */
    static RecoveryKit inRemoveOf(RecoveryKit kit) {
        Class<?>[] abilities = Stream.concat(
                        Arrays.stream(ScriptKit.class.getInterfaces()),
                        Arrays.stream(kit.getClass().getInterfaces()))
                .distinct()
                .toArray(Class<?>[]::new);
        return (RecoveryKit) Proxy.newProxyInstance(
                kit.getClass().getClassLoader(),
                abilities,
                (_, method, arguments) -> method.getName().equals("remove") && arguments != null
                        ? call(kit, method, new Object[] {fromNow((KitContext) arguments[0])})
                        : call(kit, method, arguments));
    }

    private static Object fromNow(KitContext ctx) {
        long began = System.nanoTime();
        return Proxy.newProxyInstance(
                KitContext.class.getClassLoader(),
                new Class<?>[] {KitContext.class},
                (_, method, arguments) -> method.getName().equals("timeLeft")
                        ? Duration.ofNanos(Math.max(0, ctx.timeLeft().toNanos() - (System.nanoTime() - began)))
                        : call(ctx, method, arguments));
    }

    private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
