package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Terraform does not undo what kits and operators change in a running cluster. Only the real provider can show that. No instance boots
 * on the stand-in, so the {@code aws} program makes the kits' calls.
 */
@Tag("long")
class TerraformApplyIT {
    private static final String RELEASE_0_2_0 = "3deca429";
    private static final String EXAMPLE = "terraform/examples/network";
    private static final String LIVE = "terraform";

    /** {@code instance NAME} and {@code interface NAME} print the ids for the instance with that Name tag. */
    private static final String FUNCTIONS = """
            described() {
              aws ec2 describe-instances --filters "Name=tag:Name,Values=$1" Name=instance-state-name,Values=running,stopped \\
                --query "Reservations[].Instances[].$2"
            }
            instance() { described "$1" InstanceId; }
            interface() { described "$1" 'NetworkInterfaces[0].NetworkInterfaceId'; }
            tables() { aws ec2 describe-route-tables --query "RouteTables[?Routes[?DestinationCidrBlock=='10.99.0.10/32']].RouteTableId"; }
            """;

    private static final String REPLACE_ROUTES = """
            for table in $(tables); do
              aws ec2 replace-route --route-table-id $table --destination-cidr-block 10.99.0.10/32 --network-interface-id $interface
            done
            """;

    @TempDir
    private Path directory;

    @Test
    void theModuleHasNothingToChangeAfterAnApplyOrAFailover() throws Exception {
        try (var aws = new TerraformOnMoto(directory)) {
            aws.awaitStandIn();
            aws.run("cp -r \"$ROOT/terraform\" .");
            addClusterWithoutVirtualIp(aws);
            applyExample(aws);
            assertEmptyPlan(aws, EXAMPLE);

            addDataVolume(aws);
            failOver(aws, "office");
            aws.run(FUNCTIONS + """
                    interface=$(interface office-node-b)
                    aws ec2 assign-private-ip-addresses --network-interface-id $interface --private-ip-addresses 10.0.2.20
                    aws ec2 associate-address --network-interface-id $interface --allocation-id $(aws ec2 allocate-address --query AllocationId)
                    aws ec2 modify-network-interface-attribute --network-interface-id $(interface plain-node-a) --no-source-dest-check
                    aws ec2 stop-instances --instance-ids $(instance office-node-a)
                    aws ssm put-parameter --name /ark/office/cluster-key --type SecureString --overwrite --value the-next-key
                    """);
            assertEmptyPlan(aws, EXAMPLE);

            terraform(aws, EXAMPLE, "apply -auto-approve -replace='module.ark.aws_instance.node[\"node-a\"]'");
            assertServedByNodeB(aws);
            failOverToAnotherRegion(aws);
            assertEmptyPlan(aws, EXAMPLE);
        }
    }

    @Test
    void theGuideOfAReplicatedDiskGetsDataVolumesThatOutliveTheirInstances() throws Exception {
        var guide = Files.readString(
                Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "docs/guides/replicated-disk.md"));
        var module = guide.split("```hcl\n", -1)[1]
                .split("```", -1)[0]
                .replace("./generic-ark/terraform\"", "../..\"\n  ami_id = local.image")
                .replace("module \"ark\"", "module \"db\"")
                .replace("module.ark", "module.db")
                .replace("SHA256", "0".repeat(64))
                .replace("10.99.0.10", "10.99.0.11")
                .replace("\"subnet-0a1\"", "aws_subnet.node[\"node-a\"].id")
                .replace("\"subnet-0b2\"", "aws_subnet.node[\"node-b\"].id")
                .replace("\"rtb-0c3\"", "aws_route_table.node[\"node-a\"].id")
                .replace("\"rtb-0d4\"", "aws_route_table.clients.id");
        try (var aws = new TerraformOnMoto(directory)) {
            aws.awaitStandIn();
            aws.run("cp -r \"$ROOT/terraform\" .");
            Files.writeString(directory.resolve(EXAMPLE).resolve("db.tf"), module);
            applyExample(aws);
            var volumes =
                    "aws ec2 describe-volumes --filters Name=tag:Name,Values=db-node-b-data --query 'Volumes[].%s'";
            var volume = aws.run(volumes.formatted("VolumeId"));

            assertThat(terraform(aws, EXAMPLE, "output -json ark | jq -r .drbd_hosts")
                            .lines())
                    .hasSize(2)
                    .last()
                    .isEqualTo("on node-b { address %s:7789; disk /dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_%s; }"
                            .formatted(
                                    aws.run(FUNCTIONS + "described db-node-b PrivateIpAddress"),
                                    volume.replace("-", "")));
            assertThat(aws.run("""
                            aws ec2 describe-security-groups --filters Name=tag:Name,Values=db-ark \\
                              --query 'SecurityGroups[].IpPermissions[?UserIdGroupPairs].FromPort'
                            """)).contains("7789");

            terraform(aws, EXAMPLE, "apply -auto-approve -replace='module.db.aws_instance.node[\"node-b\"]'");

            assertThat(aws.run(volumes.formatted("[VolumeId,Size,Encrypted,Attachments[0].InstanceId]")))
                    .isEqualTo(volume + "\t100\tTrue\t" + aws.run(FUNCTIONS + "instance db-node-b"));
            assertEmptyPlan(aws, EXAMPLE);
        }
    }

    @Test
    void theOldestStoredStateUpgradesInPlaceAndKeepsItsBackupTags() throws Exception {
        var root = Objects.requireNonNull(System.getProperty("ark.root"));
        require(
                Debian.run(60, List.of("git", "-C", root, "cat-file", "-e", RELEASE_0_2_0))
                        .ok(),
                "this checkout has no commit " + RELEASE_0_2_0 + "; git fetch --unshallow");
        try (var aws = new TerraformOnMoto(directory)) {
            aws.awaitStandIn();
            aws.run("git -C \"$ROOT\" archive " + RELEASE_0_2_0 + " terraform | tar -x");
            applyExample(aws);
            addDataVolume(aws);
            failOver(aws, "office");
            var instances = "aws ec2 describe-instances --query 'Reservations[].Instances[].[InstanceId,State.Name]'";
            var before = aws.run(instances);

            aws.run("rm terraform/*.tf\ncp -r \"$ROOT/terraform\" .");
            assertThat(terraform(aws, EXAMPLE, "apply -auto-approve")).contains(" 0 destroyed.");
            assertThat(aws.run(instances)).isEqualTo(before);
            // The example has gained a table. Its route begins at the first node, and the kit moves it.
            var nodeA = aws.run(FUNCTIONS + "interface office-node-a");
            var nodeB = aws.run(FUNCTIONS + "interface office-node-b");
            assertThat(targetsOfRoutes(aws)).containsExactlyInAnyOrder(nodeB, nodeB, nodeB, nodeA);
            aws.run(FUNCTIONS + "interface=" + nodeB + "\n" + REPLACE_ROUTES);
            assertServedByNodeB(aws);
            assertEmptyPlan(aws, EXAMPLE);

            aws.run("cd " + EXAMPLE + "\n" + """
                    cat > more_override.tf <<'END'
                    module "ark" {
                      peer_ports = [7789, 8080]
                      tags       = { Team = "database" }
                    }
                    END
                    """);
            assertThat(terraform(aws, EXAMPLE, "apply -auto-approve")).contains(" 0 destroyed.");
            assertThat(aws.run("""
                            aws ec2 describe-security-groups --filters Name=tag:Name,Values=office-ark \\
                              --query 'SecurityGroups[].IpPermissions[?UserIdGroupPairs].FromPort'
                            """).split("\\s+", -1)).containsExactlyInAnyOrder("7400", "7401", "7789", "8080");
            assertThat(namesOfVolumes(aws, "Team")).containsExactlyInAnyOrder("office-node-a", "office-node-b");
            assertServedByNodeB(aws);
            assertEmptyPlan(aws, EXAMPLE);
        }
    }

    @Test
    void theLiveTopologyHasNothingToChangeAfterItsScenarios() throws Exception {
        try (var aws = new TerraformOnMoto(directory)) {
            aws.awaitStandIn();
            aws.run("""
                    mkdir terraform
                    cp "$ROOT"/testbed/aws-live/terraform/*.tf terraform
                    ssh-keygen -q -t ed25519 -N '' -f key
                    for region in eu-west-1 ap-northeast-3; do
                      aws ssm put-parameter --region $region --name /image --type String \\
                        --value $(aws ec2 describe-images --region $region --query 'Images[0].ImageId')
                    done
                    cat > terraform/terraform.tfvars <<END
                    operator_cidr = "192.0.2.1/32"
                    public_key    = "$(cat key.pub)"
                    ami_parameter = "/image"
                    END
                    """);
            terraform(aws, LIVE, "apply -auto-approve");
            // moto drops the tags with which these are created
            aws.run("""
                    for region in eu-west-1 ap-northeast-3; do
                      aws ec2 create-tags --region $region --tags Key=Project,Value=ark-live --resources \\
                        $(aws ec2 describe-transit-gateway-vpc-attachments --region $region --query '*[].TransitGatewayAttachmentId')
                    done
                    aws s3api put-bucket-tagging --tagging 'TagSet=[{Key=Project,Value=ark-live}]' \\
                      --bucket $(aws s3api list-buckets --query 'Buckets[].Name')
                    """);
            failOver(aws, "ark-live");
            aws.run(FUNCTIONS + """
                    aws ec2 associate-address --network-interface-id $(interface ark-live-node-b) --private-ip-address 10.1.2.20 \\
                      --allocation-id $(aws ec2 describe-addresses --query 'Addresses[].AllocationId')
                    aws route53 change-resource-record-sets \\
                      --hosted-zone-id $(aws route53 list-hosted-zones --query 'HostedZones[?Config.PrivateZone].Id') \\
                      --change-batch 'Changes=[{Action=UPSERT,ResourceRecordSet={Name=web.ark-live.internal,Type=A,TTL=5,ResourceRecords=[{Value=10.1.2.10}]}}]'
                    aws ssm put-parameter --name /image --overwrite --value $(aws ec2 describe-images --query 'Images[1].ImageId')
                    """);
            assertEmptyPlan(aws, LIVE);
        }
    }

    /** Applies the example with an image of the stand-in, which does not have Debian's. */
    private static void applyExample(TerraformOnMoto aws) throws Exception {
        aws.run("cd " + EXAMPLE + "\n" + """
                echo "locals { image = \\"$(aws ec2 describe-images --owners amazon --query 'Images[0].ImageId')\\" }" > image.tf
                echo 'module "ark" { ami_id = local.image }' > image_override.tf
                echo "package = { url = \\"https://example.com/ark.deb\\", sha256 = \\"$(printf %064d 0)\\" }" > terraform.tfvars
                """);
        terraform(aws, EXAMPLE, "get");
        terraform(aws, EXAMPLE, "apply -auto-approve");
    }

    /** Adds a cluster whose operator sets up a kit for a virtual IP without the module. It has tags and an existing bucket. */
    private static void addClusterWithoutVirtualIp(TerraformOnMoto aws) throws Exception {
        aws.run("cd " + EXAMPLE + "\n" + """
                cat > plain.tf <<'END'
                module "plain" {
                  source     = "../.."
                  name       = "plain"
                  package    = var.package
                  ami_id     = local.image
                  subnet_ids = { for node, subnet in aws_subnet.node : node => subnet.id }
                  tags       = { Name = "unused", Team = "web" }

                  bucket             = "our-bucket"
                  bucket_kms_key_arn = "arn:aws:kms:eu-west-1:123456789012:key/1"
                }
                END
                """);
    }

    /** A backup plan selects it, and the root disk of its node, by a tag. */
    private static void addDataVolume(TerraformOnMoto aws) throws Exception {
        aws.run(FUNCTIONS + """
                root=$(described office-node-b 'BlockDeviceMappings[0].Ebs.VolumeId')
                data=$(aws ec2 create-volume --size 5 --availability-zone $(described office-node-b Placement.AvailabilityZone) \\
                  --tag-specifications 'ResourceType=volume,Tags=[{Key=Name,Value=data}]' --query VolumeId)
                aws ec2 attach-volume --volume-id $data --instance-id $(instance office-node-b) --device /dev/sdf
                aws ec2 create-tags --resources $root $data --tags Key=Backup,Value=daily
                """);
    }

    /** The calls of the kit ec2-routetable when it restores the virtual IP on node-b. */
    private static void failOver(TerraformOnMoto aws, String cluster) throws Exception {
        aws.run(FUNCTIONS + "interface=$(interface " + cluster + "-node-b)\n" + """
                aws ec2 modify-network-interface-attribute --network-interface-id $interface --no-source-dest-check
                """ + REPLACE_ROUTES);
    }

    /** The calls of the kit cross-region-tgw in the region that loses the virtual IP. */
    private static void failOverToAnotherRegion(TerraformOnMoto aws) throws Exception {
        aws.run(FUNCTIONS + """
                gateway=$(aws ec2 create-transit-gateway --query TransitGateway.TransitGatewayId)
                aws ec2 create-transit-gateway-vpc-attachment --transit-gateway-id $gateway \\
                  --vpc-id $(described office-node-b VpcId) --subnet-ids $(described office-node-b SubnetId)
                for table in $(tables); do
                  aws ec2 replace-route --route-table-id $table --destination-cidr-block 10.99.0.10/32 --transit-gateway-id $gateway
                done
                """);
    }

    private static void assertServedByNodeB(TerraformOnMoto aws) throws Exception {
        var nodeB = aws.run(FUNCTIONS + "interface office-node-b");
        assertThat(targetsOfRoutes(aws)).as("targets of the routes").containsExactly(nodeB, nodeB, nodeB, nodeB);
        assertThat(aws.run(FUNCTIONS + "described 'office-node-*' 'NetworkInterfaces[0].SourceDestCheck'"))
                .as("source/destination checks")
                .isEqualTo("False\tFalse");
        assertThat(namesOfVolumes(aws, "Backup")).containsExactlyInAnyOrder("data", "office-node-b");
    }

    private static List<String> targetsOfRoutes(TerraformOnMoto aws) throws Exception {
        return aws.run("""
                aws ec2 describe-route-tables --query "RouteTables[].Routes[?DestinationCidrBlock=='10.99.0.10/32'].NetworkInterfaceId"
                """).lines().toList();
    }

    private static List<String> namesOfVolumes(TerraformOnMoto aws, String withTag) throws Exception {
        return aws.run("aws ec2 describe-volumes --query \"Volumes[?Tags[?Key=='" + withTag
                        + "']].Tags[] | [?Key=='Name'].[Value]\"")
                .lines()
                .toList();
    }

    private static void assertEmptyPlan(TerraformOnMoto aws, String files) throws Exception {
        assertThat(terraform(aws, files, "plan -detailed-exitcode")).contains("No changes.");
    }

    private static String terraform(TerraformOnMoto aws, String files, String command) throws Exception {
        return aws.run("terraform -chdir=" + files + " " + command);
    }
}
