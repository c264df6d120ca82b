package io.genericark.privateip;

import io.genericark.api.KitException;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;

/** Runs every call of this kit and its plan once, on fake replies. */
final class AddressWarmUp {

    private static final String REGION = "us-east-1";
    private static final IpAddress IP = IpAddress.parse("10.0.0.7");

    /** The reply to both Describe calls; each ignores the other's part. */
    private static final String NETWORK = """
            <Response><requestId>1</requestId>
            <subnetSet><item><subnetId>subnet-1</subnetId><cidrBlock>10.0.0.0/24</cidrBlock></item></subnetSet>
            <networkInterfaceSet><item>
              <networkInterfaceId>eni-1</networkInterfaceId><ownerId>1</ownerId><vpcId>vpc-1</vpcId>
              <subnetId>subnet-1</subnetId><macAddress>02:00:00:00:00:01</macAddress>
              <privateIpAddress>10.0.0.4</privateIpAddress><attachment><instanceId>i-1</instanceId></attachment>
              <privateIpAddressesSet><item><privateIpAddress>10.0.0.4</privateIpAddress></item></privateIpAddressesSet>
            </item></networkInterfaceSet></Response>""";

    private AddressWarmUp() {}

    static void run(WarmUpClients aws) throws KitException {
        InterfaceApi api = new InterfaceApi(aws.ec2(REGION));
        ObservedInterface.Interface own = aws.answered(NETWORK, () -> api.networkInterface(new EniId("eni-1")));
        ObservedInterface.Location location = aws.answered(NETWORK, () -> api.locate(IP, own));
        AddressPlan.of(IP, new ObservedInterface(REGION, own, location, new ObservedInterface.Metadata.Skipped()))
                .changes()
                .forEach(AddressChange::step);
        aws.write(() -> api.assign(IP, own.id()));
    }
}
