using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Client;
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

        await User.FailAsync(Show, "doesn't name the device key that signed for node 1/1");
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

    [Fact]
    public async Task Relay_cannot_slip_its_device_into_the_repair_of_a_share()
    {
        await User.EnactAsync(
            $"vaultgrid key create repaired --custody shared --scheme ed25519 --holders 1/1,1/2,2/1 --faulty 1 {GridUser.Admins}"
        );
        using var stranger = new CertifiedStranger(Real, Node(2, 1));
        var theirs = stranger.Device.Device.ToString();
        var certificate = PemEncoding.WriteString("CERTIFICATE", stranger.Sign([]).Certificate.Span);
        await File.WriteAllTextAsync(User.PathOf("stranger.pem"), certificate, Cancel);
        Relay.Change("GET /clusters/2/nodes/1", node => node["deviceKey"] = theirs);
        const string Write = "vaultgrid hsm replace repaired --node 2/1 --purpose test --out replace.json";

        await User.FailAsync(Write, "has the device key that it was given its share with");
        await User.FailAsync($"{Write} --certificate stranger.pem", "doesn't name the device key of stranger.pem");
        Assert.Contains(theirs, (await User.RunAsync($"unset VAULTGRID_PINS; {Write}")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Member_of_another_cluster_does_not_speak_for_a_copied_key()
    {
        // The stranger stands for a member of cluster 1 whose host is hostile.
        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var members = await NamingAsync(stranger);
        var request = Change(members, Admins);
        var record = Forgery.Record(request, Real.Requests.Approve(request, 2), members.ToUtf8());
        var (two, name, path) = (new ClusterId(2), KeyId.Parse("treasury"), DerivationPath.Parse("m/44'/60'/0'/0/0").Value);
        var key = (await Real.Client.GetKeyAsync(two, name, Cancel)).Value.Key;
        var theirs = (await Real.Client.GetAccountAsync(One, name, path, Cancel)).Value;
        Relay.ShowAccount(
            new JsonObject
            {
                ["name"] = "payouts",
                ["chain"] = "eip155:1",
                ["address"] = theirs.Ethereum,
                ["path"] = path.ToString(),
                ["clusters"] = new JsonArray("2", "1"),
                ["keyId"] = "treasury",
                ["key"] = key.ToString(),
                ["payments"] = 0,
            }
        );
        Relay.Change("GET /clusters/1/records", shown => shown["records"]!.AsArray().Add(record.DeepClone()));
        Relay.Withhold("GET /clusters/2/nodes/*/state", RefusalCode.NodeUnknown);
        Relay.On("GET /clusters/1/nodes/*/state", async call =>
        {
            var answer = (await Relay.PassAsync(call with { Path = "/clusters/2/nodes/1/state" })).Json;
            var signed = stranger.Sign(
                Forgery.Edit(answer, state =>
                    state with
                    {
                        Node = Node(1, 1),
                        Membership = members.Hash(),
                        Account = ExtendedPublicKey.Parse(theirs.ExtendedPublicKey).Value,
                    }
                )
            );
            (answer["certificate"], answer["signature"]) = (Hex.Encode(signed.Certificate.Span), Hex.Encode(signed.Signature.Span));
            return RelayAnswer.Of(answer);
        });

        Assert.Empty((await User.FailAsync("vaultgrid wallet show payouts", "says the lying relay")).Output);
    }

    [Fact]
    public async Task One_hostile_holder_shows_no_false_address_of_a_shared_key()
    {
        Assert.True(PathPattern.TryParse("m/0/*", out var paths));
        var policy = Real.SharedKeys.Policy(KeyId.Parse("one-holder"), KeyKind.Taproot) with { Paths = [paths] };
        var key = await Real.SharedKeys.GenerateAsync(policy, KeyKind.Taproot, Real.SharedKeys.Holders(3, 1), Cancel);
        var path = DerivationPath.Parse("m/0/0").Value;
        var ours = key.ExtendedKeyOf(path).Value;
        var theirs = ExtendedPublicKey.Root(ours.PublicKey, new byte[32]);
        using var client = VaultGridClient
            .Create(new() { Address = Relay.Address }, Real.Identity, new(Real.Ceremony.Trusted()), TimeProvider.System)
            .Value;
        Assert.Equal(ours, (await AskAsync()).Value);

        using var stranger = new CertifiedStranger(Real, Node(1, 1));
        var members = await NamingAsync(stranger);
        var request = Change(members, Admins);
        ShowForged(stranger, Admins, members, Forgery.Record(request, Real.Requests.Approve(request, 2), members.ToUtf8()));
        Assert.Equal(ours, (await AskAsync()).Value);

        // A false root with all that follows from it, and then the true root with a false child.
        foreach (var shallowest in new[] { 0, 1 })
        {
            SignAs(stranger, state =>
                state with
                {
                    Membership = members.Hash(),
                    Account = state.Query.Path!.Depth < shallowest ? state.Account : theirs.Derive([.. state.Query.Path.Steps]).Value,
                }
            );
            Assert.Contains("doesn't follow from its creation record", (await AskAsync()).Refusal?.Detail, StringComparison.Ordinal);
        }

        Task<Outcome<ExtendedPublicKey>> AskAsync()
        {
            var pins = new GridPins(PinSet.Of(Admins.Hash()));
            var verifier = new GridVerifier(client, pins, new(Real.Ceremony.Trusted()), TimeProvider.System);
            return verifier.GetExtendedKeyAsync(key.Key, [One], path, Cancel);
        }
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
