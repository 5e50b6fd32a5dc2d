using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A relay that has the keys of all CAs tries to make a client with pins believe a device of its own.</summary>
public sealed class PinnedMembersTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Show = "vaultgrid key show 1/treasury";

    private static readonly ClusterId One = new(1);

    private KeyPolicy Admins => Real.Ceremony.AdminsPolicy;

    [Fact]
    public async Task Device_CA_cannot_add_a_signer()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        SignAs(stranger, state => state);

        await User.FailAsync(Show, "doesn't name the device that signed for node 1/1");
    }

    [Fact]
    public async Task Admin_CA_cannot_approve_members()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var members = await NamingAsync(stranger);
        var request = Change(members, Admins);
        ShowForged(stranger, Admins, members, Forgery.Record(request, [Forged(request, 1), Forged(request, 2)], members.ToUtf8()));

        await User.FailAsync(Show, "lacks the approvals of the pinned administrators");
    }

    [Fact]
    public async Task Record_counts_with_a_quorum_and_not_with_one_approval()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var members = await NamingAsync(stranger);
        var request = Change(members, Admins);

        ShowForged(stranger, Admins, members, Forgery.Record(request, Real.Requests.Approve(request, 1), members.ToUtf8()));
        await User.FailAsync(Show, "lacks the approvals of the pinned administrators");

        ShowForged(stranger, Admins, members, Forgery.Record(request, Real.Requests.Approve(request, 2), members.ToUtf8()));
        await User.RunAsync(Show);

        // Those pins have seen record 2, and take the true record 1 no more.
        BeHonest();
        await User.FailAsync(Show, "doesn't descend from the pinned record 2");
        await User.RunAsync($"vaultgrid pins forget --cluster 1 && {Show}");
    }

    [Fact]
    public async Task One_administrator_cannot_take_over()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var (alone, members) = (FirstAlone(), await NamingAsync(stranger));
        var (handover, request) = (Change(alone, One), Change(members, alone));
        var named = Forgery.Record(request, Real.Requests.Approve(request, 1), members.ToUtf8());

        ShowForged(stranger, alone, members, named, Forgery.Record(handover, Real.Requests.Approve(handover, 1), alone.ToUtf8()));
        await User.FailAsync(Show, "policy 2 of cluster 1 lacks a quorum's approvals");

        // The quorum may have handed another cluster over to this administrator.
        var elsewhere = Change(alone, new ClusterId(2));
        ShowForged(stranger, alone, members, named, Forgery.Record(elsewhere, Real.Requests.Approve(elsewhere, 2), alone.ToUtf8()));
        await User.FailAsync(Show, "policy 2 of cluster 1 lacks a quorum's approvals");
    }

    [Fact]
    public async Task Replaced_administrators_approve_no_members()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var (successor, members) = (FirstAlone(), await NamingAsync(stranger));
        var (handover, request) = (Change(successor, One), Change(members, Admins));
        await File.WriteAllBytesAsync(User.PathOf("admins-2.json"), successor.ToUtf8(), Cancel);
        await User.RunAsync("vaultgrid pins new --admins \"$C/admins.json\" --cluster-admins 1=admins-2.json --out later.json");
        ShowForged(
            stranger,
            successor,
            members,
            Forgery.Record(handover, Real.Requests.Approve(handover, 2), successor.ToUtf8()),
            Forgery.Record(request, Real.Requests.Approve(request, 2), members.ToUtf8())
        );

        await User.FailAsync($"{Show} --pins later.json", "lacks the approvals of the pinned administrators");
    }

    [Fact]
    public async Task Grid_of_other_administrators_is_refused()
    {
        await User.RunAsync($"vaultgrid pins new --admins {FirstAlone().Hash()} --out other.json");

        await User.FailAsync($"{Show} --pins other.json", "doesn't descend from the pinned");
        await User.FailAsync(
            $"vaultgrid key create never --cluster 1 {GridUser.Admins} --purpose test --out never.json --pins other.json",
            "doesn't descend from the pinned"
        );
    }

    [Fact]
    public async Task Relay_cannot_show_other_members()
    {
        var devices = (await User.JsonAsync("vaultgrid cluster membership 1"))["devices"]!.AsObject();
        Assert.Equal(
            (await FirstRecordAsync()).Devices!.Keys.Select(key => key.ToString()),
            devices.Select(device => (string?)device.Value)
        );

        Relay.Change("GET /clusters/1", cluster => cluster["membership"] = Admins.Hash().ToString());
        await User.FailAsync("vaultgrid cluster membership 1", "and the grid shows");
    }

    [Fact]
    public async Task Relay_cannot_slip_its_device_into_the_next_membership()
    {
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var members = await NamingAsync(stranger);
        var record = Forgery.Record(Change(members, Admins), [], members.ToUtf8());
        Relay.Change("GET /clusters/1/records", shown => shown["records"]!.AsArray().Add(record.DeepClone()));
        Relay.Change("GET /clusters/1", cluster => (cluster["membership"], cluster["membershipNumber"]) = (members.Hash().ToString(), 2));
        const string Write = "vaultgrid request new change-membership --cluster 1 --nodes 1,2 --purpose test --out next.json";

        await User.FailAsync(Write, "lacks the approvals of the pinned administrators");
        Assert.Contains(
            stranger.Device.Device.ToString(),
            (await User.RunAsync($"unset VAULTGRID_PINS; {Write}")).Output,
            StringComparison.Ordinal
        );
    }

    private KeyPolicy FirstAlone() =>
        Admins with
        {
            Number = 2,
            Predecessor = Admins.Hash(),
            Quorum = 1,
            Admins = [PolicyAdmin.Of(Real.Ceremony.Admins[0].Certificate)],
        };

    private async Task<MembershipRecord> FirstRecordAsync() =>
        MembershipRecord.Parse((await Real.Client.GetClusterRecordsAsync(One, Cancel)).Value.Records.Single().Document.Span).Value;

    private async Task<MembershipRecord> NamingAsync(CertifiedStranger stranger)
    {
        var first = await FirstRecordAsync();
        return first with
        {
            Number = 2,
            Predecessor = first.Hash(),
            Devices = NamedDevices.Of(first.Devices!.Keys.SetItem(0, stranger.Device.Device)),
        };
    }

    private RequestDocument Change(MembershipRecord members, KeyPolicy under) =>
        RequestDocument.Of(
            new ChangeMembershipRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = One,
                Policy = under.Hash(),
                Revocations = 1,
                Expires = Real.Requests.Expires,
                Purpose = "forged",
                Membership = members.Hash(),
                Replaces = members.Predecessor,
            }
        );

    private RequestDocument Change(KeyPolicy next, ClusterId cluster) =>
        RequestDocument.Of(
            new ChangeAdminsRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = cluster,
                Policy = Admins.Hash(),
                Revocations = 1,
                Expires = Real.Requests.Expires,
                Purpose = "forged",
                NextPolicy = next.Hash(),
                Replaces = Admins.Hash(),
            }
        );

    private Approval Forged(RequestDocument request, uint admin)
    {
        var (certificate, key) = Real.Ceremony.Certify(CertificateIdentity.Admin(admin));
        using (key)
            return Approver.Approve(request, certificate, key).Value;
    }

    // The stranger states these documents, and the relay adds these records to the true ones.
    private void ShowForged(CertifiedStranger stranger, KeyPolicy admins, MembershipRecord members, params JsonObject[] records)
    {
        SignAs(stranger, state => state with { Admins = admins.Hash(), Membership = members.Hash() });
        Relay.Change("GET /clusters/1/records", shown =>
            Array.ForEach(records, record => shown["records"]!.AsArray().Add(record.DeepClone()))
        );
    }

    private void SignAs(CertifiedStranger stranger, Func<StateStatement, StateStatement> edit) =>
        Relay.On("GET /clusters/1/nodes/*/state", async call =>
        {
            if (call.Path != "/clusters/1/nodes/1/state")
                return RelayAnswer.Refused(RefusalCode.NodeUnknown);
            var answer = (await Relay.PassAsync(call)).Json;
            var signed = stranger.Sign(Forgery.Edit(answer, edit));
            (answer["certificate"], answer["signature"]) = (Hex.Encode(signed.Certificate.Span), Hex.Encode(signed.Signature.Span));
            return RelayAnswer.Of(answer);
        });
}
