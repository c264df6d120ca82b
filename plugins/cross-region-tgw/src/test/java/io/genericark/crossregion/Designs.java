package io.genericark.crossregion;

import static io.genericark.crossregion.Sketch.VIP;

import java.util.List;
import java.util.Optional;

/** Networks as companies design them, with the VIP at node-a. */
final class Designs {
    static final String ANY = "0.0.0.0/0";

    private Designs() {}

    /** One region with node-a and node-a2. All packets between vpc-a and vpc-dev pass vpc-fw. */
    static Sketch centralInspection() {
        return new Sketch()
                .region("a")
                .node("a", "a2")
                .spoke("a", "dev", 20)
                .inspection("a", "fw", 30)
                .segment("a", "tgw-rtb-spokes", "tgw-attach-a", "tgw-attach-dev")
                .associate("tgw-rtb-a", "tgw-attach-fw")
                .route("tgw-rtb-spokes", ANY, "tgw-attach-fw")
                .route("tgw-rtb-a", "10.20.0.0/16", "tgw-attach-dev")
                .route("rtb-a", ANY, "tgw-a")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a");
    }

    /** Central inspection plus vpc-sandbox, which has a default route to the firewall and a blackhole for the nodes' VPC. */
    static Sketch sandboxBehindFirewall() {
        return centralInspection()
                .spoke("a", "sandbox", 25)
                .segment("a", "tgw-rtb-sandbox", "tgw-attach-sandbox")
                .route("tgw-rtb-sandbox", ANY, "tgw-attach-fw")
                .route("tgw-rtb-sandbox", "10.1.0.0/16", "!")
                .route("tgw-rtb-a", "10.25.0.0/16", "tgw-attach-sandbox");
    }

    /** node-a and node-dr have a VPC each on one gateway. vpc-partner has a route to the first, and none to the second. */
    static Sketch partnerOfOneNode() {
        return new Sketch()
                .region("a")
                .spoke("a", "dr", 20)
                .instanceIn("a", "dr", Optional.of("node-dr"))
                .spoke("a", "partner", 21)
                .associate("tgw-rtb-a", "tgw-attach-dr")
                .segment("a", "tgw-rtb-partner", "tgw-attach-partner")
                .route("rtb-a", ANY, "tgw-a")
                .route("tgw-rtb-a", "10.20.0.0/16", "tgw-attach-dr")
                .route("tgw-rtb-a", "10.21.0.0/16", "tgw-attach-partner")
                .route("tgw-rtb-partner", "10.1.0.0/16", "tgw-attach-a")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .vpcRoute("rtb-dr", VIP, "tgw-a")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a")
                .tgwRoute("tgw-rtb-partner", VIP, "tgw-attach-a");
    }

    /** Each gateway sends its VPC and the peering to its own inspection VPC. */
    static Sketch inspectionInEachRegion() {
        Sketch sketch = new Sketch().region("a").region("b").peering("a", "b");
        for (String letter : List.of("a", "b")) {
            sketch.inspection(letter, "fw" + letter, letter.equals("a") ? 30 : 31)
                    .segment(letter, "tgw-rtb-spokes-" + letter, "tgw-attach-" + letter, "tgw-attach-ab")
                    .associate("tgw-rtb-" + letter, "tgw-attach-fw" + letter)
                    .route("tgw-rtb-spokes-" + letter, ANY, "tgw-attach-fw" + letter)
                    .route("rtb-" + letter, ANY, "tgw-" + letter);
        }
        return sketch.route("tgw-rtb-a", "10.2.0.0/16", "tgw-attach-ab")
                .route("tgw-rtb-b", "10.1.0.0/16", "tgw-attach-ab")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .vpcRoute("rtb-b", VIP, "tgw-b")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a")
                .tgwRoute("tgw-rtb-b", VIP, "tgw-attach-ab");
    }

    /** Clients in region a reach both nodes through a firewall in region h. The peering of a and b is for the nodes alone. */
    static Sketch firewallInHub() {
        Sketch sketch = new Sketch()
                .region("a")
                .region("b")
                .region("h")
                .peering("a", "b")
                .peering("a", "h")
                .peering("b", "h")
                .spoke("a", "dev", 20)
                .inspection("h", "fw", 30)
                .segment("a", "tgw-rtb-clients", "tgw-attach-dev")
                .segment("h", "tgw-rtb-hub-in", "tgw-attach-ah", "tgw-attach-bh")
                .associate("tgw-rtb-h", "tgw-attach-fw")
                .route("tgw-rtb-clients", ANY, "tgw-attach-ah")
                .route("tgw-rtb-hub-in", ANY, "tgw-attach-fw")
                .route("tgw-rtb-h", "10.1.0.0/16", "tgw-attach-ah")
                .route("tgw-rtb-h", "10.20.0.0/16", "tgw-attach-ah")
                .route("tgw-rtb-h", "10.2.0.0/16", "tgw-attach-bh")
                .route("tgw-rtb-a", "10.20.0.0/16", "tgw-attach-dev")
                .segment("a", "tgw-rtb-nodes-a", "tgw-attach-a")
                .route("tgw-rtb-nodes-a", "10.2.0.0/16", "tgw-attach-ab")
                .segment("b", "tgw-rtb-nodes-b", "tgw-attach-b")
                .route("tgw-rtb-nodes-b", "10.1.0.0/16", "tgw-attach-ab");
        for (String letter : List.of("a", "b")) {
            sketch.route("rtb-" + letter, ANY, "tgw-" + letter)
                    .route("tgw-rtb-nodes-" + letter, ANY, "tgw-attach-" + letter + "h");
        }
        return sketch.vpcRoute("rtb-a", VIP, "eni-a")
                .vpcRoute("rtb-b", VIP, "tgw-b")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a")
                .tgwRoute("tgw-rtb-b", VIP, "tgw-attach-ab")
                .tgwRoute("tgw-rtb-nodes-a", VIP, "tgw-attach-ah")
                .tgwRoute("tgw-rtb-nodes-b", VIP, "tgw-attach-ab")
                .tgwRoute("tgw-rtb-clients", VIP, "tgw-attach-ah")
                .tgwRoute("tgw-rtb-h", VIP, "tgw-attach-ah");
    }

    /** vpc-a and vpc-dev reach vpc-shared and, through vpc-egress, the internet. Blackholes keep them from each other. */
    static Sketch segments() {
        Sketch sketch = new Sketch()
                .region("a")
                .node("a", "a2")
                .spoke("a", "dev", 20)
                .spoke("a", "shared", 21)
                .spoke("a", "egress", 22)
                .segment("a", "tgw-rtb-prod", "tgw-attach-a")
                .segment("a", "tgw-rtb-dev", "tgw-attach-dev")
                .associate("tgw-rtb-a", "tgw-attach-shared")
                .segment("a", "tgw-rtb-egress", "tgw-attach-egress")
                .route("rtb-egress", ANY, "nat-1")
                .route("tgw-rtb-egress", "10.1.0.0/16", "tgw-attach-a")
                .route("tgw-rtb-a", "10.20.0.0/16", "tgw-attach-dev");
        for (String table : List.of("tgw-rtb-prod", "tgw-rtb-dev")) {
            sketch.route(table, "10.21.0.0/16", "tgw-attach-shared")
                    .route(table, ANY, "tgw-attach-egress")
                    .route(table, "10.0.0.0/8", "!");
        }
        return sketch.route("rtb-a", ANY, "tgw-a")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a");
    }
}
