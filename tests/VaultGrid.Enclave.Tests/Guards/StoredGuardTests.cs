using VaultGrid.Protocols;

namespace VaultGrid.Enclave.Tests;

/// <summary>What lies under the seal is checked too: sections and journals that open, and are wrong in one thing.</summary>
public sealed class StoredGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task A_shared_key_is_read_whole_and_with_the_share_that_fits_it()
    {
        var key = site.Holder.Inside.Key((await site.Generate().RunAsync()).Key);
        var state = StoreLayout.Fresh with { Keys = KeyRing.Empty.With(key) };
        byte[] section = [.. SharesSection.Write(state).SelectMany(piece => piece.ToArray())];
        using var none = new StoredSecrets();
        Refused.With(RefusalCode.StoreTampered, SharesSection.Read(StoreLayout.Fresh, (byte[])[.. section, 0], none), "shared keys");
        Refused.With(RefusalCode.StoreTampered, SharesSection.Read(StoreLayout.Fresh, section, none), "no share");

        var reader = new WireReader(SharesSection.Encoded(key));
        var stored = SharesSection.ReadStored(ref reader);
        var (evidence, version) = (stored.Evidence, stored.Certified.Version);
        Refused.With(
            RefusalCode.InputMalformed,
            Open(stored with { Evidence = evidence with { Birth = evidence.Birth with { Document = evidence.Birth.Document[..^1] } } })
        );
        Refused.With(
            RefusalCode.PolicyMalformed,
            Open(stored with { Evidence = evidence with { FirstPolicy = evidence.FirstPolicy[..^1] } })
        );
        Refused.With(RefusalCode.StoreTampered, Open(stored with { State = (ShareState)99 }));
        Refused.With(
            RefusalCode.InputMalformed,
            Open(stored with { Certified = stored.Certified with { Version = version with { Shared = version.Shared[..^1] } } })
        );
        Refused.With(RefusalCode.StoreTampered, Open(stored with { Share = 2 }));
        Open(stored).Value.Close();

        Outcome<VaultKey> Open(SharesSection.StoredKey entry)
        {
            using var secrets = StoredSecrets.Read(SecretsOf(state)).Value;
            return SharesSection.Open(entry, secrets);
        }
    }

    [Fact]
    public async Task A_chain_is_read_whole_and_with_the_wrap_key_that_it_names()
    {
        await site.Outsider.AskAsync(new ChainKeyCall(new TrustId(Guid.Empty), WrapKeyKind.P256));
        var chains = site.Outsider.Inside.State.Chains;
        var (section, secret) = (TrustSection.Write(chains).ToArray(), SecretsOf(StoreLayout.Fresh.With(chains)));

        Refused.With(RefusalCode.StoreTampered, Read([.. section, 0], secret), "section of Trusts");
        Refused.With(RefusalCode.StoreTampered, Read(section, []), "no wrap key");
        Refused.With(RefusalCode.StoreTampered, Read(section, [.. secret[..^1], (byte)~secret[^1]]), "isn't the one it names");
        Read(section, secret).Value.Close();
        section[section.AsSpan().IndexOf(chains.All[0].WrapKey.Spki.Span)] ^= 1;
        Refused.With(RefusalCode.InputMalformed, Read(section, secret));

        static Outcome<HeldChains> Read(byte[] bytes, byte[] kept)
        {
            using var secrets = StoredSecrets.Read(kept).Value;
            return TrustSection.Read(bytes, secrets);
        }
    }

    [Theory, InlineData("length"), InlineData("version"), InlineData("plan"), InlineData("state"), InlineData("share")]
    public async Task A_ceremony_that_cant_be_taken_up_again_is_over_and_costs_no_share(string wrong)
    {
        var key = await site.Generate().RunAsync();
        var refresh = site.Refresh(key);
        await site.Holder.AskAsync(await refresh.OpeningAsync());
        site.Shared.Enclaves.Restart("1/1");
        using (var journals = site.Holder.Inside.Services.Vault.Journals())
        {
            var (journal, last) = Assert.Single(journals.Open());
            using (journal)
            using (last)
            using (var spoiled = Spoiled(last, wrong))
            {
                if (wrong is "length" or "version")
                    Refused.With(RefusalCode.StoreTampered, CeremonySnapshot.Read(spoiled));
                journal.Append(spoiled, isDurable: false);
            }
        }

        using (wrong == "share" ? Moment.Closed(site.Holder.Inside.Key(key.Key).Shared!.Secret!) : null)
            await site.Holder.RefusesAsync(RefusalCode.SessionUnknown, new CeremonyStatusCall(refresh.Plan.Id));
        Assert.True(await site.Shared.SignsAsync(KeyKind.FrostSecp256k1, key.Certified, "1/1", "1/2"));
    }

    private static SecretBytes Spoiled(SecretBytes last, string wrong)
    {
        var (snapshot, saved) = CeremonySnapshot.Read(last).Value;
        using var state = wrong == "state" ? new SavedState(saved.PublicPart[..^1].ToArray(), saved.SecretPart) : saved;
        var call = wrong == "plan" ? snapshot.Call with { Plan = snapshot.Call.Plan[..^1] } : snapshot.Call;
        var bytes = BytesOf(CeremonySnapshot.Write(call, snapshot.OpenedAt, call.Directory, state));
        if (wrong is "length" or "version")
            bytes[wrong == "length" ? 0 : sizeof(uint)] = 99;
        return SecretBytes.Take(bytes);
    }

    private static byte[] SecretsOf(VaultState state)
    {
        using var buffer = new SecretBuffer();
        StoredSecrets.Write(buffer, state);
        return BytesOf(buffer.ToSecret());
    }

    private static byte[] BytesOf(SecretBytes secret)
    {
        var bytes = new byte[secret.Length];
        using (secret)
            secret.CopyTo(bytes);
        return bytes;
    }
}
