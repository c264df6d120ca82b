package io.genericark.elasticip;

import io.genericark.api.KitException;
import io.genericark.api.Parameters;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.util.List;
import java.util.Map;

/** Runs every call of this kit and its plan once, on fake replies. */
final class EipWarmUp {

    private static final String REGION = "us-east-1";
    private static final EniId OWN = new EniId("eni-00000000000000001");
    private static final String INTERFACES = """
            <Response><requestId>1</requestId><networkInterfaceSet><item>
              <networkInterfaceId>eni-00000000000000001</networkInterfaceId>
              <attachment><instanceId>i-00000000000000001</instanceId></attachment>
              <privateIpAddressesSet><item>
                <privateIpAddress>10.0.0.4</privateIpAddress><primary>true</primary>
              </item></privateIpAddressesSet>
            </item></networkInterfaceSet></Response>""";
    private static final String ADDRESSES = """
            <Response><requestId>1</requestId><addressesSet><item>
              <publicIp>198.51.100.1</publicIp><allocationId>eipalloc-00000000000000001</allocationId>
              <domain>vpc</domain><associationId>eipassoc-00000000000000001</associationId>
              <networkInterfaceId>eni-00000000000000002</networkInterfaceId>
              <privateIpAddress>10.0.0.5</privateIpAddress>
              <tagSet><item><key>Name</key><value>vip</value></item></tagSet>
            </item></addressesSet></Response>""";

    private EipWarmUp() {}

    static void run(WarmUpClients aws) throws KitException {
        AddressApi api = new AddressApi(aws.ec2(REGION));
        EipSettings wanted = EipSettings.of(Parameters.of(EipSettings.SPECS, Map.of("eip", "198.51.100.1")));
        ObservedAddresses.Interface own = aws.answered(INTERFACES, () -> api.networkInterface(OWN));
        List<ObservedAddresses.Address> addresses = aws.answered(ADDRESSES, () -> api.addresses(wanted.eip()));
        Reconciliation<EipChange> plan = EipPlan.of(wanted, new ObservedAddresses(REGION, own, addresses));
        plan.changes().forEach(EipChange::step);
        ObservedAddresses.Address address = addresses.getFirst();
        IpAddress privateIp = own.privateIps().getFirst().address();
        aws.write(() -> api.associate(address, own.id(), privateIp));
        aws.write(() -> api.disassociate(address, address.association().orElseThrow()));
    }
}
