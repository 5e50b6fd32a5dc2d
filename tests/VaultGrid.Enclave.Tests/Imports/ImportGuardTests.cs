using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>An import that is wrong in one thing exports nothing.</summary>
public sealed class ImportGuardTests(ImportSite site) : IClassFixture<ImportSite>
{
    private TestNode Dealer => site["1/1"];

    [Fact]
    public async Task Both_quorums_must_approve()
    {
        var (request, admins) = (await site.OfCopiedAsync(), site.Grid.Admins);

        await site.RefusesAsync(RefusalCode.ApprovalQuorum, "'provisioning'", request, [admins[0], .. site.Owners]);
        await site.RefusesAsync(RefusalCode.ApprovalQuorum, "'key-", request, [.. admins, site.Owners[0]]);
    }

    [Theory, InlineData("1/1"), InlineData("2/1")]
    public async Task Silo_cannot_have_an_approval_recorded_that_nobody_gave(string member)
    {
        var request = await site.OfCopiedAsync();
        var opening = await site.Ceremony(request).OpeningAsync();
        var bystander = site.Grid.Leaf(site.Grid.AdminCa, CertificateIdentity.Admin(7));
        var genuine = site.Grid.Approve(RequestDocument.Of(request), bystander);
        var ofAnother = TestGrid.ApproveBytes(HolderSite.Unknown, bystander);
        OpenCeremonyCall With(Approval approval) => opening with { Approvals = [.. opening.Approvals, approval] };

        await site[member].RefusesAsync(RefusalCode.ApprovalInvalid, With(ofAnother), "not over this request");
        await site[member].RefusesAsync(RefusalCode.CertificateRole, With(genuine with { Certificate = site.Grid.AdminCa.Der }));
        await site[member].AskAsync(With(genuine));
    }

    [Fact]
    public async Task Silo_cannot_name_other_holders_devices_or_dealers()
    {
        var ceremony = site.Ceremony(await site.OfCopiedAsync());
        var (plan, opening) = (ceremony.Plan, await ceremony.OpeningAsync());
        var stranger = site.Shared.Holder("3/1");
        CeremonyPlan[] others =
        [
            plan with
            {
                Members = [.. plan.Members.Take(3), stranger],
            },
            plan with
            {
                Members = [.. plan.Members.Take(3), plan.Members[3] with { Device = stranger.Device }],
            },
            plan with
            {
                Members = [.. plan.Members, stranger],
                Receivers = [0, 1, 2, 3, 4],
            },
            plan with
            {
                Dealers = [1],
            },
            plan with
            {
                Faulty = 0,
            },
            plan with
            {
                Id = HolderSite.Unknown,
            },
        ];

        foreach (var other in others)
            await Dealer.RefusesAsync(RefusalCode.SessionMismatch, opening with { Plan = other.ToBytes() }, "follows from the request");
        await Dealer.RefusesAsync(RefusalCode.InputMalformed, opening with { Document = site.Grid.KeyPolicy().ToUtf8() });
    }

    [Fact]
    public async Task Only_a_request_to_import_opens_an_import_and_nothing_else()
    {
        var ceremony = site.Ceremony(await site.OfCopiedAsync());
        var (opening, generate) = (await ceremony.OpeningAsync(), await site.Shared.Generate(KeyKind.Ecdsa).OpeningAsync());

        await Dealer.RefusesAsync(RefusalCode.RequestMalformed, opening with { Request = opening.Request[..^1] });
        await Dealer.RefusesAsync(RefusalCode.RequestAction, generate with { Plan = opening.Plan });
        await Dealer.RefusesAsync(RefusalCode.RequestAction, opening with { Plan = generate.Plan });
    }

    [Fact]
    public async Task Share_is_not_sealed_to_another_device_of_a_holders_number()
    {
        var request = await site.OfCopiedAsync();
        var named = request with { Devices = NamedDevices.Of([.. request.Devices.Keys.Take(3), HolderSite.Unknown]) };

        var answer = await Dealer.AskAsync(await site.Ceremony(named).OpeningAsync());
        Assert.Equal<byte>([1, 2], answer.Messages.Where(message => message.Kind == CeremonyMessageKind.Share).Select(share => share.To));
    }

    [Fact]
    public async Task Pinned_cluster_refuses_a_device_that_its_record_does_not_name()
    {
        await using var own = await ImportSite.StartAsync();
        var (request, first) = (await own.OfCopiedAsync(), TestGrid.Membership([1, 2]));
        var pinned = TestGrid.Membership([1, 2], first) with { Devices = own.Devices(["1/1", "1/2"]) };
        await own["1/1"].AskAsync(own.Grid.Approved(own.Grid.ChangeMembership(pinned, first.Hash()), pinned.ToUtf8()));

        var devices = NamedDevices.Of(request.Devices.Keys.SetItem(1, HolderSite.Unknown));
        await own.RefusesAsync(RefusalCode.NodeNotMember, "1/2", request with { Devices = devices });
        own.AssertImported(request, await own.Ceremony(request).RunAsync());
    }

    [Fact]
    public async Task Old_key_must_be_here_under_the_policy_that_the_request_names()
    {
        var request = await site.OfCopiedAsync();
        var source = (ImportSource.InGrid)request.Source;
        await site.RefusesAsync(RefusalCode.KeyUnknown, "", request with { Source = source with { Key = HolderSite.Unknown } });
        await site.RefusesAsync(RefusalCode.StateStale, "", request with { Source = source with { Policy = HolderSite.Unknown } });

        await ReplacePolicyAsync(source.Key);
        await site.RefusesAsync(RefusalCode.PolicySuperseded, "", request);
    }

    [Fact]
    public async Task Dealer_gives_out_no_share_once_the_old_keys_policy_is_replaced()
    {
        var request = await site.OfCopiedAsync();
        var ceremony = site.Ceremony(request);
        var opening = await ceremony.OpeningAsync();
        await Dealer.AskAsync(opening with { Directory = [] });
        await ReplacePolicyAsync(request.Origin.Key!.Value);

        var answer = await Dealer.AskAsync(new StepCeremonyCall(ceremony.Plan.Id, [], opening.Directory, CeremonyProposal.None));
        Assert.DoesNotContain(answer.Messages, message => message.Kind == CeremonyMessageKind.Share);
    }

    [Fact]
    public async Task Every_answer_with_shares_waits_until_the_export_is_in_the_audit_log()
    {
        var ceremony = site.Ceremony(await site.OfCopiedAsync());
        await Dealer.AskAsync(await ceremony.OpeningAsync());
        var logged = (await AuditFiles.ReadAsync(Dealer)).Last(entry => entry.Action == AuditActions.Export);

        // A silo may ask this while the first answer still waits for the disk.
        var context = new CallContext(EnclaveCallKind.CeremonyStatus, Dealer.Inside.Vault);
        var again = Dealer.Inside.Ceremonies.Status(new CeremonyStatusCall(ceremony.Plan.Id), context).Value;
        Assert.Contains(again.Messages, message => message.Kind == CeremonyMessageKind.Share);
        Assert.Equal(logged.Number, context.Entries.Awaited);
    }

    [Theory]
    [InlineData("m", "m/0/*", RefusalCode.InputUnsupported, "hardened step")]
    [InlineData("m/44'/60'/0'/0", "m/44'/60'/*'/0/*", RefusalCode.InputUnsupported, "hardened step")]
    [InlineData("m/86'/0'/0'", "m/86'/0'/*'/0/*", RefusalCode.InputUnsupported, "Taproot")]
    [InlineData("m/44'/60'/1'", "m/44'/60'/0'/0/*", RefusalCode.PolicyPath, "allows no path")]
    [InlineData("m/44'/60'", "m/44'/60'/*'/0/*", RefusalCode.PolicyPath, "allows no path")]
    public async Task Path_must_be_an_account_that_the_policy_allows(string path, string allowed, RefusalCode code, string saying) =>
        await site.RefusesAsync(code, saying, await site.OfCopiedAsync(path: path, allowed: allowed));

    [Fact]
    public async Task Public_key_and_chain_code_must_be_the_accounts()
    {
        var request = await site.OfCopiedAsync();
        foreach (var at in (int[])[20, 45])
        {
            // A bit of the chain code, then the parity of the key.
            var bytes = request.Account.ToBytes();
            bytes[at] ^= 1;
            await site.RefusesAsync(
                RefusalCode.RequestMalformed,
                "is not that of",
                request with
                {
                    Account = ExtendedPublicKey.FromBytes(bytes).Value,
                }
            );
        }
    }

    [Fact]
    public async Task Copied_key_has_one_exporter()
    {
        var request = await site.OfCopiedAsync();
        var old = Dealer.Inside.Key(request.Origin.Key!.Value);
        var two = site.InGrid(old.Hash, old.Policies.Current, "2/1", "1/1");
        await site.RefusesAsync(RefusalCode.RequestMalformed, "the exporters", request with { Source = two });
    }

    [Fact]
    public async Task Key_that_was_just_destroyed_is_not_exported()
    {
        var request = await site.OfCopiedAsync();
        using (Moment.Closed(((Seed)Dealer.Inside.Key(request.Origin.Key!.Value).Material).Secret))
            await site.RefusesAsync(RefusalCode.PhaseRefused, "destroyed", request);
    }

    [Fact]
    public async Task Shared_key_is_not_exported()
    {
        var policy = site.Shared.Policy(KeyKind.Ecdsa, site.NextName());
        var shared = await site.Shared.Generate(KeyKind.Ecdsa, policy: policy, nodes: ImportSite.Holders).RunAsync();
        var request = site.Request(
            shared.Certified.Version.AccountRoot().Value,
            DerivationPath.Master,
            site.InGrid(shared.Key, policy, "1/1")
        );
        await site.RefusesAsync(RefusalCode.InputUnsupported, "shared key already", request);
    }

    [Fact]
    public async Task Sealed_key_serves_only_its_own_request()
    {
        using var key = PrivateKey.Generate();
        using var other = PrivateKey.Generate();
        var request = await site.OfOutsideAsync(key);
        string[] elsewhere = ["1/1", "3/1", "3/2"];
        var redirected = request with
        {
            Holders = HolderSet.Of(elsewhere.Select(NodeId.Parse), 1).Value,
            Devices = site.Devices(elsewhere),
        };

        await site.RefusesAsync(RefusalCode.RequestMalformed, "sealed for this request", redirected);
        await site.RefusesAsync(RefusalCode.RequestMalformed, "is not the one of", await site.SealAsync(request, other));
        await site.RefusesAsync(
            RefusalCode.StateConflict,
            "no wrap key",
            request with
            {
                Source = (ImportSource.Outside)request.Source with { Dealer = NodeId.Parse("2/1") },
            }
        );
    }

    private async Task ReplacePolicyAsync(Hash256 key)
    {
        var policy = Dealer.Inside.Key(key).Policies.Current;
        var next = policy with { Number = 2, Predecessor = policy.Hash() };
        var change = RequestDocument.Of(site.Grid.ChangePolicy(key, policy, next));
        await Dealer.AskAsync(
            new PerformCall(change.Utf8, [.. site.Owners.Select(owner => site.Grid.Approve(change, owner))], next.ToUtf8())
        );
    }
}
