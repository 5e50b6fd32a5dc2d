namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Compares tokens' declared decimals with their contracts, for one chain's watcher. A deposit in doubt is recorded and held: to leave it
/// out would lose it, and to wait would let one key's rules stop the deposits of all accounts.
/// </summary>
internal sealed class DecimalsCheck(ChainLink chain)
{
    public const string Remedy = "correct the key's 'token' line, or the chain's Tokens";

    private readonly Dictionary<AssetUnit, Refusal?> _answers = [];
    private readonly HashSet<AssetUnit> _agreed = [];

    public static TokenHold HoldOf(string account, AssetUnit token, Refusal doubt)
    {
        var why = doubt.Code == RefusalCode.ChainMismatch ? $"{doubt.Detail}; {Remedy}" : $"its decimals can't be read ({doubt.Detail})";
        return new TokenHold(account, token, $"deposits of {token.Symbol} ({token.Contract}) are held: {why}");
    }

    /// <summary>Forgets the answers so far. A step asks once for each token.</summary>
    public void BeginStep() => _answers.Clear();

    /// <summary>True where a deposit must wait. The first of an account's token begins the hold.</summary>
    public async ValueTask<bool> HoldsAsync(WatchChange change, Movement deposit, CancellationToken cancellationToken)
    {
        if (deposit.Asset.Contract is not { } contract)
            return false;
        if (change.State.Holds?.Exists(hold => hold.Account == deposit.Account && hold.Token.Contract == contract) is true)
            return true;
        if (await DoubtAsync(deposit.Asset, cancellationToken) is not { } doubt)
            return false;
        change.Hold(HoldOf(deposit.Account, deposit.Asset, doubt));
        return true;
    }

    /// <summary>Null where amounts of the token may be told with these decimals.</summary>
    public async ValueTask<Refusal?> DoubtAsync(AssetUnit token, CancellationToken cancellationToken)
    {
        if (!_answers.TryGetValue(token, out var doubt))
            doubt = _answers[token] = await chain.CheckDecimalsAsync(token, cancellationToken);

        // A node's error raises no alarm for a token whose last answer was right. Only other decimals do, or a contract that is gone.
        if (doubt is null)
            _agreed.Add(token);
        else if (doubt.Code is RefusalCode.ChainMismatch or RefusalCode.ChainUnknown)
            _agreed.Remove(token);
        return _agreed.Contains(token) ? null : doubt;
    }
}
