package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.NextHop;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Topology;

/** A change that is proposed to the operator. It is tried on the topology before its command is shown. */
sealed interface Fix {
    String command();

    Topology applyTo(Topology topology);

    /** A route that a table lacks. */
    record Route(TableId table, CidrBlock destination, NextHop to, String command) implements Fix {
        @Override
        public Topology applyTo(Topology topology) {
            return AppliedPlan.withRoute(topology, table, new Destination.Block(destination), to);
        }
    }

    /** A blackhole for the VIP in a gateway's table. */
    record Blackhole(String region, TableId table, CidrBlock vip) implements Fix {
        @Override
        public String command() {
            return AwsCommands.createBlackhole(region, table, vip);
        }

        @Override
        public Topology applyTo(Topology topology) {
            return AppliedPlan.withBlackhole(topology, table, vip);
        }
    }

    /** Switches off the source/dest check of an appliance. */
    record CheckOff(Eni appliance) implements Fix {
        @Override
        public String command() {
            return AwsCommands.disableSourceDestCheck(appliance.place().region(), appliance.id());
        }

        @Override
        public Topology applyTo(Topology topology) {
            return AppliedPlan.withCheckOff(topology, appliance.id());
        }
    }
}
