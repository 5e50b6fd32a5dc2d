namespace VaultGrid.Enclave.Tests;

/// <summary>What a node is told about a shared key, wrong in one thing each time, teaches it nothing.</summary>
public sealed class LearnedKeyGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task The_birth_is_what_administrators_approved()
    {
        var key = await site.Generate().RunAsync();
        var (evidence, record) = (key.Evidence, key.Evidence.Birth);
        var birth = BirthRecord.Parse(record.Document.Span).Value;

        await RefusesAsync(RefusalCode.RequestMalformed, key, evidence with { Birth = record with { Request = record.Request[..^1] } });
        await RefusesAsync(RefusalCode.InputMalformed, key, evidence with { Birth = record with { Document = record.Document[..^1] } });
        await RefusesAsync(RefusalCode.ApprovalQuorum, key, evidence with { Birth = record with { Approvals = [record.Approvals[0]] } });
        await RefusesAsync(RefusalCode.PolicyMalformed, key, evidence with { FirstPolicy = evidence.FirstPolicy[..^1] });
        await RefusesAsync(
            RefusalCode.SessionMismatch,
            key,
            evidence with
            {
                FirstPolicy = (HolderSite.PolicyOf(key) with { Quorum = 3 }).ToUtf8(),
            },
            "first policy"
        );
        BirthRecord[] others =
        [
            birth with
            {
                KeyId = KeyId.Parse("other"),
            },
            birth with
            {
                Kind = KeyKind.Taproot,
            },
            birth with
            {
                Policy = HolderSite.Unknown,
            },
            birth with
            {
                Request = HolderSite.Unknown,
            },
        ];
        foreach (var other in others)
            await RefusesAsync(
                RefusalCode.SessionMismatch,
                key,
                evidence with
                {
                    Birth = Witnessed(record with { Document = other.ToUtf8() }),
                },
                "asked for"
            );

        await site.Outsider.CreateKeyAsync(birth.KeyId.ToString());
        await RefusesAsync(RefusalCode.KeyExists, key, evidence);
    }

    [Fact]
    public async Task The_version_is_one_of_this_key()
    {
        var key = await site.Generate().RunAsync();
        var version = key.Certified.Version;

        await site.Outsider.RefusesAsync(RefusalCode.InputMalformed, Learning(version with { Shared = version.Shared[..^1] }));
        KeyVersion[] others =
        [
            version with
            {
                Key = HolderSite.Unknown,
            },
            version with
            {
                Faulty = 2,
            },
            version with
            {
                PublicKey = new byte[33],
            },
            version with
            {
                Holders = [.. version.Holders.Reverse()],
            },
        ];
        foreach (var other in others)
            await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, Learning(other), "not one of this key");
        await site.Outsider.AskAsync(Learning(version));

        var root = site.Outsider.Inside.Key((await site.Outsider.CreateKeyAsync(site.NextName())).Key);
        await site.Outsider.RefusesAsync(RefusalCode.KeyUnknown, Learning(version with { Key = root.Hash }), "no shared key");
        Refused.With(RefusalCode.SessionMismatch, SharedEvidenceCheck.Public(version, root.Birth), "this kind");

        LearnVersionCall Learning(KeyVersion told) => new(key.Certified with { Version = told }, key.Evidence, default, []);
    }

    [Fact]
    public async Task Each_policy_was_approved_under_the_one_before()
    {
        var key = await site.Generate().RunAsync();
        var (evidence, change) = (key.Evidence, await ChangePolicyAsync(site.Holder, key, 2));
        await RefusesAsync(RefusalCode.StateConflict, key, evidence with { Changes = [change, change] }, "replaces another policy");
        await site.Outsider.AskAsync(new LearnVersionCall(key.Certified, evidence, default, []));
        var another = KeyPolicy.Parse(change.Document.Span).Value with { Quorum = 3 };

        await RefusesAsync(RefusalCode.RequestMalformed, key, evidence with { Changes = [change with { Request = change.Request[..^1] }] });
        await RefusesAsync(
            RefusalCode.ApprovalQuorum,
            key,
            evidence with
            {
                Changes = [change with { Approvals = [change.Approvals[0]] }],
            }
        );
        await RefusesAsync(
            RefusalCode.SessionMismatch,
            key,
            evidence with
            {
                Changes = [Witnessed(change with { Document = another.ToUtf8() })],
            },
            "does not follow"
        );

        // A longer chain that went another way than the one that is known; and the chain of another key.
        await ChangePolicyAsync(site.Outsider, key, 3);
        await RefusesAsync(
            RefusalCode.StateConflict,
            key,
            evidence with
            {
                Changes = [change, await ChangePolicyAsync(site.Holder, key, 2)],
            }
        );
        var other = await site.Generate().RunAsync();
        await RefusesAsync(
            RefusalCode.SessionMismatch,
            key,
            other.Evidence with
            {
                Changes = [await ChangePolicyAsync(site.Holder, other, 2), await ChangePolicyAsync(site.Holder, other, 2)],
            }
        );
    }

    [Fact]
    public async Task A_holder_gives_its_share_up_to_strangers_on_the_request_for_exactly_these()
    {
        var key = await site.Generate().RunAsync();
        var refresh = site.Refresh(key);
        refresh.Silent.Add("1/4");
        LyingDevice[] devices = [.. ((string[])["1/6", "1/7", "1/8", "1/9"]).Select(site.Device)];
        var version = (await refresh.RunAsync()).Certified.Version with { Holders = [.. devices.Select(device => device.Holder)] };
        var certified = new CertifiedVersion(
            version,
            [
                .. devices.Select(
                    (device, i) => new VersionVote((byte)(i + 1), device.Certificate, device.SignBytes(VersionVote.Statement(version)))
                ),
            ]
        );
        var approved = site.Shared.ReshareRequest(key.Certified, HolderSet.Of(devices.Select(device => device.Node), 1).Value);

        await site.Away.RefusesAsync(RefusalCode.RequestMalformed, Learning(approved with { Request = approved.Request[..^1] }));
        await site.Away.RefusesAsync(RefusalCode.ApprovalQuorum, Learning(approved with { Approvals = [approved.Approvals[0]] }));
        Func<ReshareKeyRequest, Request>[] changes =
        [
            request => request with { Key = HolderSite.Unknown },
            request => request with { Replaces = HolderSite.Unknown },
            request => request with { Holders = HolderSet.Of(HolderSite.Holders.Select(NodeId.Parse), 1).Value },
        ];
        foreach (var change in changes)
            await site.Away.RefusesAsync(RefusalCode.SessionMismatch, Learning(site.Changed(approved.Request, change)));
        await site.Away.AskAsync(Learning(approved));
        Assert.Null(site.Away.Inside.Key(key.Key).Shared!.Secret);

        LearnVersionCall Learning(PerformCall call) => new(certified, null, call.Request, call.Approvals);
    }

    private Task RefusesAsync(RefusalCode code, TestCeremony key, KeyEvidence evidence, string saying = "") =>
        site.Outsider.RefusesAsync(code, new LearnVersionCall(key.Certified, evidence, default, []), saying);

    private ApprovedRecord Witnessed(ApprovedRecord record)
    {
        var device = site.Device("1/2");
        return record with
        {
            Witness = device.Certificate,
            Signature = device.SignBytes(ApprovedRecord.Statement(record.Request.Span, record.Document.Span, record.Time)),
        };
    }

    private async Task<ApprovedRecord> ChangePolicyAsync(TestNode node, TestCeremony key, int quorum)
    {
        var before = node.Inside.Key(key.Key).Policies.Current;
        var to = before with { Number = before.Number + 1, Predecessor = before.Hash(), Quorum = quorum };
        return Assert
            .IsType<Performed.Recorded>(await node.AskAsync(site.Grid.Approved(site.Grid.ChangePolicy(key.Key, before, to), to.ToUtf8())))
            .Record;
    }
}
