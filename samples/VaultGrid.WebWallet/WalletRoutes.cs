using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Samples;

/// <summary>All that the page can do, each by one call of the Wallet API.</summary>
internal static class WalletRoutes
{
    public static void Map(IEndpointRouteBuilder api, IWallet wallet, GridVerifier? verifier, string account)
    {
        api.MapGet("/account", (CancellationToken aborted) => AnswerAsync(AccountAsync(wallet, verifier, account, aborted)));
        api.MapGet("/balances", (CancellationToken aborted) => AnswerAsync(wallet.GetBalancesAsync(account, aborted)));
        api.MapGet("/address-book", (CancellationToken aborted) => AnswerAsync(wallet.GetAddressBookAsync(account, aborted)));
        api.MapGet("/payments", (CancellationToken aborted) =>
            AnswerAsync(wallet.ListPaymentsAsync(account, new() { Limit = 20 }, aborted))
        );
        api.MapPost("/preview", (PaymentForm form, CancellationToken aborted) =>
            AnswerAsync(wallet.PreviewAsync(account, form.ToOrder(), aborted))
        );
        api.MapPost("/payments", (PaymentForm form, CancellationToken aborted) =>
            AnswerAsync(wallet.SendAsync(account, form.ToOrder(), aborted))
        );
        api.MapPost("/payments/{id}/speed-up", (string id, ReplacementOrder order, CancellationToken aborted) =>
            AnswerAsync(wallet.SpeedUpAsync(account, id, order, aborted))
        );
        api.MapPost("/payments/{id}/cancel", (string id, ReplacementOrder order, CancellationToken aborted) =>
            AnswerAsync(wallet.CancelAsync(account, id, order, aborted))
        );
    }

    /// <summary>People pay to the address that the page shows, so with pins an enclave signs it.</summary>
    public static async Task<Outcome<WalletAccountStatus>> AccountAsync(
        IWallet wallet,
        GridVerifier? verifier,
        string name,
        CancellationToken aborted
    )
    {
        var answer = await wallet.GetAccountAsync(name, aborted);
        return verifier is not null && answer.Is(out var account, out _)
            ? await verifier.VerifyAccountAsync(name, account, aborted)
            : answer;
    }

    private static async Task<IResult> AnswerAsync<T>(Task<Outcome<T>> call)
        where T : notnull =>
        (await call).Is(out var value, out var refusal)
            ? Results.Json(value, VaultGridJson.Answers.Options)
            : Results.Problem(
                refusal.Detail,
                title: refusal.Code.Name(),
                statusCode: refusal.Code.IsRetriable() ? StatusCodes.Status503ServiceUnavailable : StatusCodes.Status422UnprocessableEntity
            );

    /// <summary>Less than an order can say: the page calls no contract, and can't set the address book aside.</summary>
    internal sealed record PaymentForm(
        string Id,
        string To,
        string Amount,
        string? Asset = null,
        string? Purpose = null,
        string? FeeCeiling = null
    )
    {
        public PaymentOrder ToOrder() =>
            new()
            {
                Id = Id,
                To = To,
                Amount = Amount,
                Asset = Asset,
                Purpose = Purpose,
                FeeCeiling = FeeCeiling,
            };
    }
}
