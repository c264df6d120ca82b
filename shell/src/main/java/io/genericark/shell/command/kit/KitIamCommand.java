package io.genericark.shell.command.kit;

import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "iam",
        description = {
            "Prints the minimal IAM policy that a kit needs.",
            "Replace the names in capitals (REGION, ACCOUNT, ...).",
            "The kit's page in docs/kits says which statements are needed only with certain parameters."
        })
final class KitIamCommand extends Subcommand implements Callable<Integer> {
    /** The format of the policy. */
    enum As {
        JSON,
        TERRAFORM
    }

    private record Policy(String kit, String policy) {}

    @Parameters(paramLabel = "KIT", completionCandidates = LocalKits.Names.class, description = "kit name or file")
    private String kit = "";

    @Option(names = "--format", paramLabel = "FORMAT", description = "json (default) or terraform")
    private As as = As.JSON;

    @Mixin
    private LocalKits kits = new LocalKits();

    @Override
    public Integer call() throws InterruptedException {
        var found = kits.of(kit, ark()).find();
        var name = found.descriptor().name();
        if (found.policy().isEmpty()) {
            throw Exit.NOT_FOUND.failure(
                    "kit {} has no IAM policy: there is no META-INF/ark/iam/{}.json in {}; a kit that does not"
                            + " use AWS needs none",
                    name,
                    name,
                    found.source());
        }
        print(
                () -> as == As.JSON ? found.policy() : terraform(name, found.policy()),
                () -> Json.document("ark.kit-iam/1", new Policy(name, found.policy())),
                () -> List.of(name));
        return Exit.OK.code();
    }

    /** The policy as a Terraform resource. In its heredoc, only the start of an interpolation has to be escaped. */
    private static String terraform(String name, String policy) {
        return """
                resource "aws_iam_policy" "%s" {
                  name   = "ark-%s"
                  policy = <<-JSON
                %sJSON
                }
                """.formatted(
                        name.toLowerCase(Locale.ROOT).replace('.', '-'),
                        name,
                        policy.replace("${", "$${").indent(4) + "  ");
    }
}
