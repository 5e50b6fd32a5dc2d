namespace VaultGrid.Client;

/// <summary>
/// Sweeps an account's final deposits, where the rules of its key have permits for the caller (docs/build/deposits.md). The wallet builds,
/// sends and follows each transaction. It is signed here, by the caller's own call, if it goes from a deposit address to the order's payee,
/// or from the gas account to a deposit address. Thread-safe; it knows the tokens and the screener that the policy had when it was opened.
/// </summary>
public sealed class Sweeper
{
    private const int AtOnce = 8;

    private readonly IVaultGrid _grid;
    private readonly OwnCallPayer _payer;
    private readonly GridVerifier? _verifier;

    internal Sweeper(IVaultGrid grid, OwnCallPayer payer, GridVerifier? verifier) => (_grid, _payer, _verifier) = (grid, payer, verifier);

    private WalletAccountStatus Account => _payer.Account;

    private ChainFamily Family => _payer.Family;

    /// <summary>Looks an account and its key up.</summary>
    public static async Task<Outcome<Sweeper>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity identity,
        string account,
        CancellationToken cancellationToken
    ) =>
        (await OwnCallPayer.OpenAsync(grid, identity, account, cancellationToken).ConfigureAwait(false)).Then<Sweeper>(payer => new Sweeper(
            grid,
            payer,
            null
        ));

    /// <summary>The same with pins: enclaves sign the addresses of the account and its gas account, and their key's policy.</summary>
    public static async Task<Outcome<Sweeper>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity identity,
        string account,
        GridVerifier verifier,
        CancellationToken cancellationToken
    ) =>
        (await OwnCallPayer.OpenAsync(grid, identity, account, verifier, cancellationToken).ConfigureAwait(false)).Then<Sweeper>(
            payer => new Sweeper(grid, payer, verifier)
        );

    /// <summary>
    /// One pass: begins the sweeps that are due, and signs what any sweep waits for. A sweep takes several passes, so call it every few
    /// seconds. It may be cut short at any time.
    /// </summary>
    /// <returns>The sweeps that are under way or have just ended. One that could not be signed says why in its detail.</returns>
    public async Task<Outcome<IReadOnlyList<SweepStatus>>> SweepAsync(SweepOrder order, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(order);
        var gas = Account;
        if (order.GasAccount is { } name && !(await FindAsync(name, cancellationToken).ConfigureAwait(false)).Is(out gas, out var unknown))
            return unknown;

        var all = new List<SweepStatus>();
        do
        {
            if (
                !(await _grid.Wallet.SweepAsync(Account.Name, order, cancellationToken).ConfigureAwait(false)).Is(
                    out var page,
                    out var refusal
                )
            )
                return refusal;

            // Top-ups in turn: where a limit runs out, those with the last nonces are refused, and leave no gap.
            var topUps = page.Items.ToLookup(sweep => sweep.TopUp?.Unsigned is not null);
            foreach (var sweep in topUps[true].OrderBy(sweep => sweep.TopUp!.Nonce))
                all.Add(await SignTopUpAsync(sweep, order, gas, cancellationToken).ConfigureAwait(false));
            foreach (var some in topUps[false].Chunk(AtOnce))
                all.AddRange(
                    await Task.WhenAll(some.Select(sweep => SignTransferAsync(sweep, order, cancellationToken))).ConfigureAwait(false)
                );
            order = order with { After = page.Next };
        } while (order.After is not null);
        return all;
    }

    private static SweepStatus Unsigned(SweepStatus sweep, string why) => sweep with { Detail = $"it is not signed: {why}" };

    private async Task<Outcome<WalletAccountStatus>> FindAsync(string name, CancellationToken cancellationToken)
    {
        var found = await _grid.Wallet.GetAccountAsync(name, cancellationToken).ConfigureAwait(false);
        return _verifier is not null && found.Is(out var account, out _)
            ? await _verifier.VerifyAccountAsync(name, account, cancellationToken).ConfigureAwait(false)
            : found;
    }

    // That the payee is the address at this path is for enclaves to find.
    private async Task<SweepStatus> SignTopUpAsync(
        SweepStatus sweep,
        SweepOrder order,
        WalletAccountStatus gas,
        CancellationToken cancellationToken
    )
    {
        var topUp = sweep.TopUp!;
        if (topUp.Account != order.GasAccount || DepositPathOf(sweep) is not { } path)
            return Unsigned(sweep, $"its top-up of '{topUp.Account}' is not from the order's gas account to a deposit address");

        var signed = await SignAsync(gas, topUp, topUp.To, asset: null, path, cancellationToken).ConfigureAwait(false);
        return signed.Is(out var payment, out var refusal) ? sweep with { TopUp = payment } : Unsigned(sweep, refusal.Detail);
    }

    private async Task<SweepStatus> SignTransferAsync(SweepStatus sweep, SweepOrder order, CancellationToken cancellationToken)
    {
        if (sweep.Transfer is not { Unsigned: not null } transfer)
            return sweep;

        const string NoDeposit = "its transfer is from no deposit address of the account";
        var (from, to, payeePath) = (Account, Account.Address, default(DerivationPath));
        if (Family.SweepsWithinAccount)
        {
            if (!SpendsOnlyDeposits(transfer.Unsigned!.Value.Span))
                return Unsigned(sweep, NoDeposit);
        }
        else
        {
            if (DepositPathOf(sweep) is not { } path || sweep.From is null)
                return Unsigned(sweep, NoDeposit);
            from = Account with { Name = transfer.Account, Address = sweep.From, Path = path.ToString() };
            to = order.To ?? Account.Address;
            if (Family.IsSameAddress(to, Account.Address))
                payeePath = DerivationPath.Parse(Account.Path).Value;
        }

        // With coins, a cancellation moves the deposits just as their sweep does.
        var movesNothing = !Family.SweepsWithinAccount && transfer.Transactions is [.., { Cancels: true }];
        if (!movesNothing && !IsCleared(sweep, from, transfer.Unsigned!.Value.Span))
            return Unsigned(sweep, "it moves more than the key's screener has cleared");

        var signed = await SignAsync(from, transfer, to, transfer.Contract, payeePath, cancellationToken).ConfigureAwait(false);
        return signed.Is(out var payment, out var refusal) ? sweep with { Transfer = payment } : Unsigned(sweep, refusal.Detail);
    }

    private Task<Outcome<PaymentStatus>> SignAsync(
        WalletAccountStatus from,
        PaymentStatus payment,
        string to,
        string? asset,
        DerivationPath? payeePath,
        CancellationToken cancellationToken
    )
    {
        if (payment.Transactions is [.., { Cancels: true }])
            return _payer.SignAsync(from, payment, order: null, payeePath: null, cancellationToken);

        // An order whose payee is no address would leave the payee to the wallet.
        if (Family.ReadAddress(to).Refusal is { } refusal)
            return Task.FromResult<Outcome<PaymentStatus>>(refusal);
        var order = new PaymentOrder
        {
            Id = payment.Id,
            To = to,
            Amount = payment.Amount,
            Asset = asset,
        };
        return _payer.SignOrFreeAsync(from, payment, order, payeePath, cancellationToken);
    }

    private bool IsCleared(SweepStatus sweep, WalletAccountStatus from, ReadOnlySpan<byte> transaction) =>
        _payer.Policy.Rules?.DepositScreener is null
        || (
            PaymentCheck.Read(from, transaction, _payer.Tokens).Is(out var read, out _)
            && SweepClearance.CoverOf(
                ScreeningSheet.Of(Account.Key!.Value, read.Reading, request: null),
                _payer.Policy,
                (sweep.Clearances ?? []).Select(one => new JudgedSheet(one.Sheet, one.Verdicts))
            )
                is not null
        );

    private DerivationPath? DepositPathOf(SweepStatus sweep) =>
        DerivationPath.Parse(sweep.Path).Is(out var path, out _) && IsDeposit(path) ? path : null;

    // A permit for transfers to 'self' also lets the account's own coins go to change addresses that no node watches.
    private bool SpendsOnlyDeposits(ReadOnlySpan<byte> transaction) =>
        PaymentCheck.Read(Account, transaction, _payer.Tokens).Is(out var read, out _)
        && read.Reading.Parts.All(part => IsDeposit(part.Path));

    // The lower indices of the branch are other accounts, which a permit's * covers too.
    private bool IsDeposit(DerivationPath path)
    {
        var own = DerivationPath.Parse(Account.Path).Value;
        var branch = Family.DepositBranchOf(own);
        return path.Depth == branch.Depth + 1
            && path.StartsWith(branch)
            && path.Steps[^1] is >= DepositPaths.FirstIndex and < DerivationPath.Hardened
            && !own.Equals(path);
    }
}
