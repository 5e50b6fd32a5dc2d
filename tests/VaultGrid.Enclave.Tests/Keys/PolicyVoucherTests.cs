using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;

namespace VaultGrid.Enclave.Tests;

/// <summary>Changes that a shared key's evidence has dropped are crossed on the proofs of f + 1 holders, and on nothing less.</summary>
[Long]
public sealed class PolicyVoucherTests(HolderSite site) : IClassFixture<HolderSite>
{
    private static readonly string[] NextHolders = ["1/2", "1/3", "1/4", "1/5"];

    private static PrimeGroup Group => PrimeGroup.Secp256k1;

    private TestNode Second => site.Shared["1/2"];

    [Fact]
    public async Task Key_is_reshared_and_signs_after_hundreds_of_handovers()
    {
        const int Kept = PolicyHistory.HandoverBytes + (2 * PolicyHistory.RecentBytes);
        var key = await site.Generate().RunAsync();
        var (evidence, sizes) = (key.Evidence, new List<int>());
        for (var done = 0; done < Soak.Rounds(600); done += 100)
        {
            evidence = await HandOverAsync(key, 100);
            sizes.Add(evidence.Changes.Sum(PolicyHistory.SizeOf));
        }

        Assert.All(sizes, size => Assert.InRange(size, 1, Kept));
        Assert.InRange(sizes[^1], sizes[^2] * 0.98, sizes[^2] * 1.02);
        var voucher = await VoucherAsync(key);
        await site.Away.RefusesAsync(RefusalCode.StateStale, Learning(key, Newest(evidence), null), "only a voucher");
        await site.Away.AskAsync(Learning(key, evidence, voucher));

        // The new holder takes the key up again from its journal, and then from its store.
        var reshare = await site.Shared.Reshare(key.Certified, evidence, NextHolders, 1, voucher).OpenAsync();
        site.Shared.Enclaves.Restart("1/5");
        await reshare.RecoverAsync();
        await reshare.CarryAsync();
        foreach (var id in (string[])["1/4", "1/5"])
        {
            site.Shared.Enclaves.Restart(id);
            Assert.Equal(voucher.Policy, site.Shared[id].Inside.Key(key.Key).Policies.CurrentHash);
        }

        Assert.Equal(2, site.Outsider.Inside.Key(key.Key).Evidence.Changes.Count);
        Assert.True(await site.Shared.SignsAsync(KeyKind.FrostSecp256k1, reshare.Certified, "1/4", "1/5"));
    }

    [Theory]
    [InlineData(KeyKind.Taproot), InlineData(KeyKind.Ed25519), InlineData(KeyKind.Bls), InlineData(KeyKind.Dise)]
    public async Task Changes_after_the_vouched_policy_are_verified_as_usual(KeyKind kind)
    {
        var key = await site.Generate(kind).RunAsync();
        var before = Newest(await HandOverAsync(key, 4));
        var voucher = await VoucherAsync(key);
        var change = (await HandOverAsync(key, 1)).Changes[^1];

        foreach (var node in (TestNode[])[site.Away, site.Outsider])
        {
            var unapproved = before with { Changes = [.. before.Changes, change with { Approvals = [] }] };
            await node.RefusesAsync(RefusalCode.ApprovalQuorum, Learning(key, unapproved, voucher));

            await node.AskAsync(Learning(key, before with { Changes = [.. before.Changes, change] }, voucher));
            Assert.Equal(6UL, node.Inside.Key(key.Key).Policies.Current.Number);
        }
    }

    [Fact]
    public async Task Forged_voucher_is_refused()
    {
        var (key, other) = (await site.Generate().RunAsync(), await site.Generate().RunAsync());
        await HandOverAsync(key, 2);
        var earlier = await VoucherAsync(key);
        var evidence = Newest(await HandOverAsync(key, 2));
        var good = await VoucherAsync(key);
        var (first, second) = (good.Proofs[0], good.Proofs[1]);

        await RefusedAsync(good with { Proofs = [first] }, "1 holders vouch");
        await RefusedAsync(good with { Proofs = [first, first, first, first, first] }, "1 holders vouch");
        await RefusedAsync(good with { Proofs = [first, second[..^1]] }, "1 holders vouch");
        await RefusedAsync(good with { Proofs = [first, earlier.Proofs[1]] }, "1 holders vouch");
        await RefusedAsync(earlier with { Policy = good.Policy }, "0 holders vouch");
        await RefusedAsync(OfOwnPolynomial(good), "1 holders vouch");
        await RefusedAsync(good with { Version = Through(good.Version, Group.Identity) }, "0 holders vouch");
        await RefusedAsync(await VoucherAsync(other), "not one of this key");
        await RefusedAsync(earlier, "lacks that policy");

        async Task RefusedAsync(PolicyVoucher voucher, string saying)
        {
            foreach (var node in (TestNode[])[site.Away, site.Outsider])
                await node.RefusesAsync(RefusalCode.SessionMismatch, Learning(key, evidence, voucher), saying);
            var opening = await site.Shared.Reshare(key.Certified, evidence, NextHolders, 1, voucher).OpeningAsync();
            await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, opening, saying);
        }
    }

    [Fact]
    public async Task Voucher_covers_only_its_policy_and_the_one_before()
    {
        var key = await site.Generate().RunAsync();
        var second = (await HandOverAsync(key, 1)).Changes[0];
        var ofSecond = await VoucherAsync(key);
        var evidence = await HandOverAsync(key, 3);
        var (voucher, before, last) = (await VoucherAsync(key), evidence.Changes[^2], evidence.Changes[^1]);
        var forged = before with { Document = (KeyPolicy.Parse(before.Document.Span).Value with { Quorum = 3 }).ToUtf8() };
        LearnVersionCall With(PolicyVoucher by, params ApprovedRecord[] changes) => Learning(key, evidence with { Changes = changes }, by);

        await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, With(voucher, last), "the one before it");
        await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, With(voucher, forged, last), "the one before it");
        var firstPolicy = second with { Document = evidence.FirstPolicy };
        await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, With(ofSecond, firstPolicy, second), "the one before it");
        await site.Outsider.RefusesAsync(
            RefusalCode.SessionMismatch,
            With(voucher, before with { Request = last.Request }, last),
            "follow"
        );

        await site.Outsider.AskAsync(With(voucher, forged, before, last));
        Assert.False(site.Outsider.Inside.Key(key.Key).Policies.Knows(Documents.PolicyHash(forged.Document.Span)));
    }

    [Fact]
    public async Task Voucher_for_a_line_that_was_given_up_is_refused()
    {
        var key = await site.Generate().RunAsync();
        var near = await HandOverAsync(key, 2);
        var nearVoucher = await VoucherAsync(key);
        var far = Newest(await HandOverAsync(key, 4));
        var farVoucher = await VoucherAsync(key);
        site.Shared.Enclaves.Time.Advance(TimeSpan.FromMinutes(1));
        var first = HolderSite.PolicyOf(key);
        var own = first.Next() with { Refresh = TimeSpan.FromDays(30) };
        await site.Away.AskAsync(site.Grid.Approved(site.Grid.ChangePolicy(key.Key, first, own), own.ToUtf8()));

        await site.Away.RefusesAsync(RefusalCode.StateConflict, Learning(key, near, nearVoucher), "replaces another policy");
        await site.Away.RefusesAsync(RefusalCode.StateConflict, Learning(key, far, farVoucher), "is older than");
    }

    [Fact]
    public async Task Bad_voucher_does_not_spoil_evidence_that_needs_none()
    {
        var key = await site.Generate().RunAsync();
        var evidence = await HandOverAsync(key, 3);
        var voucher = await VoucherAsync(key) with { Proofs = [] };

        foreach (var node in (TestNode[])[site.Away, site.Outsider])
        {
            await node.AskAsync(Learning(key, evidence, voucher));
            Assert.Equal(voucher.Policy, node.Inside.Key(key.Key).Policies.CurrentHash);
        }
    }

    [Fact]
    public async Task Holder_vouches_only_for_the_version_and_policy_in_force()
    {
        var key = await site.MissedAsync(site.Generate());
        var call = new VouchCall(key.Key, key.Certified.Version.Hash(), HolderSite.PolicyOf(key).Hash());

        await site.Outsider.RefusesAsync(RefusalCode.KeyUnknown, call);
        await site.Away.RefusesAsync(RefusalCode.StateConflict, call, "no share");
        await site.Holder.RefusesAsync(RefusalCode.StateConflict, call with { Version = HolderSite.Unknown }, "another version or policy");
        var voucher = await VoucherAsync(key);
        await site.Holder.AskAsync(call with { Gathered = voucher });
        var spoiled = voucher with { Proofs = [voucher.Proofs[0], voucher.Proofs[0]] };
        await site.Holder.RefusesAsync(RefusalCode.SessionMismatch, call with { Gathered = spoiled }, "1 holders vouch");
        await HandOverAsync(key, 1);
        await site.Holder.RefusesAsync(RefusalCode.StateConflict, call, "another version or policy");
    }

    [Fact]
    public void Statement_of_a_voucher_is_frozen()
    {
        var (version, policy) = (Hash256.Sha256([1]), Hash256.Sha256([2]));

        Assert.Equal(
            Hash256.Sha256([.. "VaultGrid/v1/policy-voucher\0"u8, .. version.AsSpan(), .. policy.AsSpan()]),
            PolicyVoucher.Statement(version, policy)
        );
    }

    private static LearnVersionCall Learning(TestCeremony key, KeyEvidence evidence, PolicyVoucher? voucher) =>
        new(key.Certified, evidence, default, []) { Voucher = voucher };

    private static KeyEvidence Newest(KeyEvidence evidence) => evidence with { Changes = [.. evidence.Changes.TakeLast(2)] };

    // A line through the public key and a point of the forger's choice: it knows share 1, and would need the key to know another.
    private static PolicyVoucher OfOwnPolynomial(PolicyVoucher real)
    {
        using var drawn = SecretBytes.Random(Hash256.Length);
        var secret = Group.DecodeSecret(drawn).Value;
        var version = Through(real.Version, secret.TimesGenerator());
        using var share = KeyShare.Of(new PartyIndex(1), SharedKey.Parse(Group, version.Shared.Span).Value, secret).Value;
        using var random = RandomNumberGenerator.Create();
        var proof = ShareProof.Make(share, PolicyVoucher.Statement(version.Hash(), real.Policy), random);
        return new PolicyVoucher(version, real.Policy, [proof, .. real.Proofs.Skip(1)]);
    }

    private static KeyVersion Through(KeyVersion version, GroupElement firstShare)
    {
        var slope = firstShare - SharedKey.Parse(Group, version.Shared.Span).Value.PublicKey;
        return version with { Shared = (byte[])[.. version.Shared.Span[..^slope.Bytes.Length], .. slope.Bytes] };
    }

    // The first holder carries them out, and the second learns of them. Only the first policy has all of its administrators.
    private async Task<KeyEvidence> HandOverAsync(TestCeremony key, int count)
    {
        for (var i = 0; i < count; i++)
        {
            var policy = site.Holder.Inside.Key(key.Key).Policies.Current;
            var next = policy.Next() with { Admins = [.. policy.Admins.Take(2)], Quorum = 3 - policy.Quorum };
            await site.Holder.AskAsync(site.Grid.Approved(site.Grid.ChangePolicy(key.Key, policy, next), next.ToUtf8()));
        }

        var evidence = await site.Holder.AskAsync(new DescribeKeyCall(key.Key));
        await Second.AskAsync(Learning(key, evidence, null));
        return evidence;
    }

    private async Task<PolicyVoucher> VoucherAsync(TestCeremony key)
    {
        var call = new VouchCall(key.Key, key.Certified.Version.Hash(), site.Holder.Inside.Key(key.Key).Policies.CurrentHash);
        return new PolicyVoucher(key.Certified.Version, call.Policy, [await site.Holder.AskAsync(call), await Second.AskAsync(call)]);
    }
}
