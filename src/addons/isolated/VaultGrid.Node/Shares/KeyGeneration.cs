using VaultGrid.Protocols;

namespace VaultGrid.Node;

/// <summary>
/// One holder's part in making a key in shares: the dealing ceremony of every shared key, a round in each cycle. The device brings all
/// letters so far each time.
/// </summary>
internal sealed class KeyGeneration(NodeVault vault, AdmittedOrder order, UserCommand.GenerateKey command)
    : IStatementSigner,
        IStatementVerifier
{
    private readonly List<Hash256> _holders = [.. command.Holders.Select(holder => holder.Id)];

    public static Refusal Unguarded =>
        new(
            RefusalCode.NodeAdapter,
            "this node holds no shares: nothing guards its store against being put back (--version-guard, or a TPM)"
        );

    private PartyIndex Me => new(_holders.IndexOf(vault.Identity.Public.Id) + 1);

    private Outcome<ThresholdParameters> Parameters => ThresholdParameters.Of(_holders.Count, command.Signers - 1);

    private DealingCeremony Ceremony =>
        DealingCeremony.Generate(UserKey.GroupOf(command.Algorithm), order.Hash, new Roster(Parameters.Value, this));

    public Outcome<UserKey> Begin()
    {
        if (!vault.IsGuarded)
            return Unguarded;
        if (ShareSchemes.Misfit(command.Algorithm, command.Signers) is { } misfit)
            return misfit;
        if (!order.Instruction.IsFor(command.Holders))
            return new Refusal(RefusalCode.RequestMalformed, "the holders are not the nodes that are asked");
        if (Parameters.Refusal is { } unsupported)
            return unsupported;

        using var member = DealingMember.Start(Ceremony, Me, Me, old: null, this, vault.Random);
        using var saved = member.Save();
        return new UserKey(
            new KeyView(command.Key, order.Hash, command.Algorithm, _holders, []),
            saved.SecretPart.Clone(),
            saved.PublicPart.ToArray()
        );
    }

    public Outcome<Served> Advance()
    {
        var key = order.Key!;
        if (key.View.IsReady)
            return new Served(new Several<CeremonyLetter>([]).ToBytes(), Remark: "repeated");
        if (!Wired.Parse<Several<CeremonyLetter>>(order.Round).Is(out var letters, out var refusal))
            return refusal;

        using var before = new SavedState(key.Ceremony, key.Secret.Clone());
        using var member = DealingMember.Restore(Ceremony, Me, Me, null, before, this).Value;
        foreach (var letter in letters.Items.Where(letter => letter.From >= 1 && letter.From <= _holders.Count && letter.From != Me.Value))
            Receive(member, letter);
        member.Advance(null);
        if (member.Faults.Keys.Concat(member.Spoilers).ToList() is [var cheater, ..])
            return new Refusal(
                RefusalCode.SessionMismatch,
                $"holder {cheater} does not follow the ceremony: destroy the key and make it without that node"
            );

        order.Account.IsChanged = true;
        if (member.Result is { } share)
        {
            key.Replace(share.ToSecret(), []);
            key.View = key.View with { Public = share.Key.ToBytes() };
            return new Served(new Several<CeremonyLetter>([]).ToBytes(), new Meter(Keys: 1));
        }

        using var after = member.Save();
        key.Replace(after.SecretPart.Clone(), after.PublicPart.ToArray());
        var said = member.Said.Select(output => new CeremonyLetter(Me.Value, 0, (byte)output.Kind, output.Body));
        var dealt = Parameters
            .Value.Indices.Where(other => member.HasDealt && other != Me)
            .Select(other => Deal(member, other))
            .OfType<CeremonyLetter>();
        return new Served(new Several<CeremonyLetter>([.. said, .. dealt]).ToBytes(), Remark: "round");
    }

    byte[] IStatementSigner.Sign(ReadOnlySpan<byte> statement) => vault.Identity.Sign(statement);

    bool IStatementVerifier.Verify(PartyIndex signer, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        command.Holders.ElementAtOrDefault(signer.Value - 1)?.Verifies(statement, signature) == true;

    private void Receive(DealingMember member, CeremonyLetter letter)
    {
        var from = new PartyIndex(letter.From);
        if (letter.To == 0)
        {
            member.Receive(from, (DealingOutputKind)letter.Kind, letter.Body);
            return;
        }

        using var key = letter.To == Me.Value ? KeyWith(from) : null;
        if (key is not null && Aes256Gcm.Open(key, letter.Body, [letter.From, letter.To]).Is(out var share, out _))
            member.ReceiveShare(from, share);
    }

    private CeremonyLetter? Deal(DealingMember member, PartyIndex to)
    {
        using var key = KeyWith(to);
        using var share = member.ShareFor(to);
        return key is null ? null : new CeremonyLetter(Me.Value, to.Value, 0, Aes256Gcm.Seal(key, share, [Me.Value, to.Value]));
    }

    // The device carries shares and must not read them. Null for a holder whose key is no key.
    private SecretBytes? KeyWith(PartyIndex other)
    {
        using var shared = vault.Identity.Agree(command.Holders[other.Value - 1].AgreementKey).Is(out var agreed, out _) ? agreed : null;
        return shared is null
            ? null
            : HkdfSha256.Derive(shared, order.Hash.ToArray(), "VaultGrid/v1/remote-share\0"u8, Aes256Gcm.KeyLength);
    }
}
