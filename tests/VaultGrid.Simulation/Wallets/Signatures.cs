using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Simulation;

/// <summary>Gets a payment's transactions signed: by approvers, by the backend's own call, or with the backend's own key.</summary>
internal sealed class Signatures(Desk desk)
{
    private readonly Dictionary<Account, OwnCallPayer> _payers = [];

    public async Task<OwnCallPayer> PayerAsync(Account account) =>
        _payers.GetValueOrDefault(account)
        ?? (_payers[account] = await OwnCallPayer.OpenAsync(desk.Grid, desk.Backend, account.Name, desk.Verifier, default).OrSetback());

    /// <summary>Answers why the transaction that waits was refused, if it was.</summary>
    public async Task<Refusal?> AuthoriseAsync(Withdrawal one, PaymentStatus payment)
    {
        if (payment.RequestId is { } request)
        {
            // The request that an own call's replacement names is that call, unless the quorum was asked.
            var isForPeople = !one.IsOwnCall || payment.Reason?.Kind == ReasonKind.ApprovalsMissing;
            if (isForPeople && payment.Transactions[^1].Hash is null && !one.AwaitsApprovers(desk.World.Now))
                await ApproveAsync(one, request);
            return null;
        }

        if (payment.Unsigned is not { } unsigned || !one.IsOwnCall)
            return null;
        if (desk.OwnKey is not { } key)
        {
            var payer = await PayerAsync(one.Account);
            return (await payer.SignAsync(payment, default)).Refusal;
        }

        var transaction = EthereumTransaction.DecodeUnsigned(unsigned.Span).Value;
        var signed = transaction.EncodeSigned(key.SignDeterministic(transaction.SigningHash.ToArray()));
        return (await desk.Grid.Wallet.SubmitSignedAsync(one.Account.Name, payment.Id, new SignedPayment(signed), default)).Refusal;
    }

    private async Task ApproveAsync(Withdrawal one, RequestId request)
    {
        if (one.LastApproved is null)
            one.WasApprovedBeyondCeiling = DeskModel.IsQuotedBeyondCeiling(one, desk.World.Now);
        one.LastApproved = await desk.Estate.Admins.ApproveAsync(desk.Estate.Home, request);
    }
}
