using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Freezes;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads the key, policy and address book under which an account pays, and remembers the last result.</summary>
internal sealed class AccountPolicyReader(
    IGrainFactory grains,
    AuthoritiesView authorities,
    FreezeView freezes,
    ChainLink chain,
    AccountState state,
    TimeProvider time
)
{
    private long _lastAsked;

    public PaymentTerms? LastRead { get; private set; }

    public Hash256? LastPolicyHash => LastRead?.Key?.PolicyHash;

    public async Task<Outcome<PaymentTerms>> ReadAsync(CancellationToken cancellationToken)
    {
        if (state.Account.Key is null)
            return LastRead ??= new PaymentTerms(state.Account, null, new AddressBook(null, chain), 0);

        // Freezes first: whichever of them has ended meanwhile, the policy then shows what has ended it.
        var asked = time.GetTimestamp();
        var known = await freezes.KnownOfAsync(state.Account.Key.Value);
        if (!(await WalletKey.FindAsync(grains, state.Account, LastRead?.Key, cancellationToken)).Is(out var key, out var refusal))
            return refusal;

        var trusted = await authorities.GetAsync(grains, fresh: false, cancellationToken);
        var book = LastPolicyHash == key.PolicyHash ? LastRead!.Book : new AddressBook(key.Policy, chain);
        var revocations = trusted?.ListNumber(CertificateRole.AdminCa, null, time.GetUtcNow()) ?? 0;
        var standing = known.InForce(key.Key, key.Policy);
        _lastAsked = asked;
        return LastRead = new PaymentTerms(state.Account, key, book, revocations) { Freezes = standing };
    }

    /// <summary>The terms of at most a second ago. Those with a freeze are read anew, since its lift may remove a payee too.</summary>
    public async ValueTask<Outcome<PaymentTerms>> RecentAsync() =>
        LastRead is { } last
        && last.Freezes.All.All(freeze => freeze.Mark.Payee is not null)
        && time.GetElapsedTime(_lastAsked) < FreezeView.FreshFor
            ? last
            : await ReadAsync(CancellationToken.None);

    /// <summary>The account's assets. While the key is unavailable, the tokens that only its policy names are missing.</summary>
    public async Task<ChainAssets> KnownAssetsAsync(CancellationToken cancellationToken) =>
        chain.Assets((await ReadAsync(cancellationToken)).Is(out var terms, out _) ? terms.Tokens : TokenBook.BuiltIn);

    /// <summary>
    /// The account's assets, including the tokens that its key's policy defines. Fails during a key outage rather than omit those.
    /// </summary>
    public async Task<Outcome<ChainAssets>> ReadAssetsOrRefuseAsync(CancellationToken cancellationToken)
    {
        var read = await ReadAsync(cancellationToken);
        if (!read.Is(out var terms, out var refusal) && refusal.Code.IsRetriable())
            return refusal;
        return chain.Assets(terms?.Tokens ?? TokenBook.BuiltIn);
    }
}
