package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.PrefixList;
import io.genericark.awssim.model.PrefixList.Entry;
import io.genericark.awssim.model.PrefixList.Family;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.world.Region;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Managed prefix lists: creating, describing, modifying, deleting. */
final class PrefixListActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "CreateManagedPrefixList", PrefixListActions::create,
            "DescribeManagedPrefixLists", PrefixListActions::describe,
            "GetManagedPrefixListEntries", PrefixListActions::entries,
            "ModifyManagedPrefixList", PrefixListActions::modify,
            "DeleteManagedPrefixList", PrefixListActions::delete);

    /** The most entries on a page, and the most lists. */
    private static final int LARGEST_PAGE = 100;

    private PrefixListActions() {}

    private static void create(Ec2Call call) {
        answer(
                call,
                call.region()
                        .prefixing()
                        .create(
                                call.get("PrefixListName"),
                                Family.ofWire(call.get("AddressFamily")),
                                maxEntries(call),
                                entries(call.parameters(), "Entry"),
                                call.newTags("prefix-list")),
                "create-complete");
    }

    private static int maxEntries(Ec2Call call) {
        call.get("MaxEntries");
        return call.parameters().integer("MaxEntries", 0);
    }

    private static void describe(Ec2Call call) {
        List<PrefixList> asked =
                call.asked("PrefixListId", PrefixListId::new, call.region().prefixLists());
        Page<PrefixList> page = Page.of(call, filters(call.region()).apply(call.parameters(), asked), LARGEST_PAGE);
        call.xml().set("prefixListSet", page.items(), list -> write(call, list, "create-complete"));
        page.writeToken(call);
    }

    private static void entries(Ec2Call call) {
        PrefixList list = call.region().prefixLists().get(id(call));
        int version = call.parameters().integer("TargetVersion", list.version());
        if (version < 1 || version > list.version()) {
            throw AwsError.invalidValue("Version " + version + " of prefix list " + list.id() + " does not exist.");
        }
        Page<Entry> page = Page.of(call, list.versions().get(version - 1), LARGEST_PAGE);
        call.xml().set("entrySet", page.items(), entry -> {
            call.xml().text("cidr", entry.cidr());
            if (!entry.text().isEmpty()) {
                call.xml().text("description", entry.text());
            }
        });
        page.writeToken(call);
    }

    private static void modify(Ec2Call call) {
        QueryParameters parameters = call.parameters();
        List<Cidr> removed = parameters.structures("RemoveEntry").stream()
                .map(it -> Cidr.of(it.get("Cidr")))
                .toList();
        List<Entry> added = entries(parameters, "AddEntry");
        if (parameters.find("MaxEntries").isPresent() && !(removed.isEmpty() && added.isEmpty())) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    "You cannot modify the entries of a prefix list and its size at the same time.");
        }
        Optional<Integer> version =
                parameters.find("CurrentVersion").map(it -> parameters.integer("CurrentVersion", 0));
        call.region().prefixing().modify(id(call), version, removed, added);
        parameters
                .find("PrefixListName")
                .ifPresent(name -> call.region().prefixing().rename(id(call), name));
        if (parameters.find("MaxEntries").isPresent()) {
            call.region().prefixing().resize(id(call), maxEntries(call));
        }
        answer(call, call.region().prefixLists().get(id(call)), "modify-complete");
    }

    private static void delete(Ec2Call call) {
        answer(call, call.region().prefixing().delete(id(call)), "delete-complete");
    }

    static PrefixListId id(Ec2Call call) {
        return new PrefixListId(call.get("PrefixListId"));
    }

    private static List<Entry> entries(QueryParameters parameters, String name) {
        return parameters.structures(name).stream()
                .map(it -> new Entry(
                        Cidr.of(it.get("Cidr")), it.find("Description").orElse("")))
                .toList();
    }

    private static Filters<PrefixList> filters(Region region) {
        return new Filters<PrefixList>()
                .one("prefix-list-id", list -> list.id().value())
                .one("prefix-list-name", PrefixList::name)
                .one("owner-id", list -> region.ownership().of(list.id()));
    }

    private static void answer(Ec2Call call, PrefixList list, String state) {
        call.xml().element("prefixList", () -> write(call, list, state));
    }

    private static void write(Ec2Call call, PrefixList list, String state) {
        String owner = call.ownerOf(list.id());
        call.xml()
                .text("prefixListId", list.id())
                .text("addressFamily", list.family().wireName())
                .text("state", state)
                .text(
                        "prefixListArn",
                        "arn:aws:ec2:" + call.region().name() + ":" + owner + ":prefix-list/" + list.id())
                .text("prefixListName", list.name())
                .text("maxEntries", list.maxEntries())
                .text("version", list.version())
                .text("ownerId", owner);
        call.writeTags(list.tags());
    }
}
