using System.Security.Cryptography;

namespace VaultGrid.LoadTest;

/// <summary>A mix of calls to a grid.</summary>
internal sealed class GridCalls(LoadTarget target, OperationMix mix, KeyStatus key) : ICalls
{
    private readonly PaymentBound _bound = new(target.Settings.MostPayments);
    private Payments? _payments;
    private ISigning? _signing;
    private bool _signsTransfers;

    public long? SiloMemory => target.SiloMemory;

    /// <summary>Looks key and account up, and makes the first calls ready.</summary>
    public static async Task<GridCalls> OpenAsync(LoadTarget target, OperationMix mix, CancellationToken cancellationToken)
    {
        var settings = target.Settings;
        var account = settings.Account is { } named ? await AccountAsync(named) : null;
        var (cluster, name) = account is null ? (settings.Cluster, settings.Key) : (account.Clusters[0], KeyOf(account));

        var key = (await target.Grid.GetKeyAsync(cluster, name, cancellationToken)).OrEnd($"key '{name}' of cluster {cluster}");
        var hasRules = KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd($"the policy of '{name}'").Rules is not null;
        if (mix.Has(Operation.Pay) || (hasRules && mix.Has(Operation.Sign)))
            account ??= await AccountAsync(name.ToString());

        var calls = new GridCalls(target, mix, key);
        await calls.PrepareAsync(account, cancellationToken);
        return calls;

        async Task<WalletAccountStatus> AccountAsync(string name) =>
            (await target.Grid.Wallet.GetAccountAsync(name, cancellationToken)).OrEnd($"account '{name}' (--from)");
    }

    public async ValueTask<Call?> NextAsync(long call, CancellationToken stop)
    {
        var operation = mix.At(call);
        var make = operation switch
        {
            Operation.Pay => _bound.Take() is { } number ? () => _payments!.PayAsync(number) : null,
            Operation.Sign => _signsTransfers && _bound.Take() is null ? null : await _signing!.NextAsync(stop),
            Operation.Audit => () => Failure.OfAsync(AuditAsync()),
            _ => () => Failure.OfAsync(target.Grid.GetGridAsync(CancellationToken.None)),
        };
        return make is null ? null : new Call(operation, make);
    }

    public async Task<PaymentCheck?> CheckAsync(CancellationToken stop) => _payments is null ? null : await _payments.CheckAsync(stop);

    public async ValueTask DisposeAsync()
    {
        if (_signing is IAsyncDisposable preparing)
            await preparing.DisposeAsync();
        await target.DisposeAsync();
    }

    private static KeyId KeyOf(WalletAccountStatus account) =>
        account.KeyId ?? throw new LoadException($"the key of '{account.Name}' is not in the grid");

    private async Task PrepareAsync(WalletAccountStatus? account, CancellationToken cancellationToken)
    {
        var settings = target.Settings;
        if (account is not null && (mix.Has(Operation.Pay) || mix.Has(Operation.Sign)))
            LoadGuards.CheckChain(account, settings);
        if (mix.Has(Operation.Pay))
            _payments = await Payments.OpenAsync(target, account!, _bound.Most, cancellationToken);
        if (!mix.Has(Operation.Sign))
            return;
        var subjects = new SigningSubjects(account, settings.Payee);
        _signsTransfers = account is not null;
        _signing =
            settings.Admins.Count > 0
                ? new ApprovedSigning(target, key, subjects)
                : await OwnCallSigning.OpenAsync(target, key, subjects, cancellationToken);
    }

    private Task<Outcome<SignatureStatus>> AuditAsync() =>
        target.Grid.AuditSignAsync(key.Cluster, key.KeyId, null, RandomNumberGenerator.GetBytes(8), CancellationToken.None);
}
