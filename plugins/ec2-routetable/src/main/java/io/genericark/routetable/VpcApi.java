package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import java.util.List;

/**
 * The six EC2 calls that this kit uses, in one region and for one action. Methods block, limited by the time of the action.
 * Thread-safe.
 *
 * <p>Implementations send a write at most once, and fail INDETERMINATE if its outcome is unknown.
 */
interface VpcApi {

    /** A network interface of this node; its state says whether it still exists. */
    ObservedRoutes.Interface networkInterface(EniId eni) throws KitException;

    /** The IPv4 and IPv6 blocks associated with a VPC. */
    List<CidrBlock> blocks(String vpc) throws KitException;

    /** All route tables of a VPC, from all pages of the result. */
    List<ObservedRoutes.Table> tables(String vpc) throws KitException;

    void replaceRoute(TableId table, CidrBlock destination, EniId target) throws KitException;

    void createRoute(TableId table, CidrBlock destination, EniId target) throws KitException;

    void switchOffSourceDestCheck(EniId eni) throws KitException;
}
