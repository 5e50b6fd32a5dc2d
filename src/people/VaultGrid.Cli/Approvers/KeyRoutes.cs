using System.Globalization;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Approvers;

/// <summary>An administrator's keys with their verified policies, and the routine changes that they can ask for.</summary>
internal static class KeyRoutes
{
    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}", ReadAsync);
        routes.Get("/console/api/keys/{key}/limits", LimitsAsync);
        routes.Get("/console/api/keys/{key}/changes", ChangesAsync);
        routes.Post("/console/api/keys/{key}/changes/{id}/again", AgainAsync);
        routes.Post("/console/api/keys/{key}/changes/{id}/withdraw", WithdrawAsync);
        routes.Post("/console/api/keys/{key}/combine", CombineAsync);
        Propose("add-payee", call =>
            KeyActions.AddPayees([new(call.Text("address"), call.OptionalText("name"), call.OptionalText("list"))])
        );
        Propose("add-payees", call => KeyActions.AddPayees(PayeeSheet.Of(call.Bytes("file"), call.OptionalText("list")).OrEnd()));
        Propose("remove-payee", call => KeyActions.RemovePayee(call.Text("address"), list: null));
        Propose("price", call => KeyActions.SetPrices([PriceOf(call)]));
        Propose("phones/remove", call => KeyActions.RemovePhone(call.Text("code")));

        void Propose(string name, Func<ApproverCall, KeyAction> parse) =>
            routes.Post($"/console/api/keys/{{key}}/{name}", async call =>
                await call.ProposeAsync(await AdministeredKeys.OfRouteAsync(call), parse(call))
            );
    }

    private static PolicyPrice PriceOf(ApproverCall call)
    {
        var today = call.Run.Now.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return PolicyPrice.Understand($"{call.Text("symbol")} {call.Text("price")} {call.Text("currency")} {today}").OrEnd();
    }

    private static async Task<FiledProposal> AgainAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var (action, purpose) = await ChangeFiling.AgainAsync(call.Run, KeyTerms.Of(key), RequestRoutes.IdOfRoute(call));
        return await call.ProposeAsync(key, action, purpose);
    }

    private static async Task<FiledProposal> CombineAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var ids = Inputs
            .Items(call.Text("requests"))
            .Select(text => RequestId.TryParse(text, out var id) ? id : throw CommandEndedException.Usage("that is no request's id"));
        var (action, purpose) = await ChangeFiling.CombineAsync(call.Run, KeyTerms.Of(key), [.. ids]);
        return await call.ProposeAsync(key, action, purpose);
    }

    // The grid lets only its filer withdraw it, who may be the host of several people's phones.
    private static async Task<RequestStatus> WithdrawAsync(ApproverCall call)
    {
        var request = await Approvals.PendingRequest.FetchAsync(call.Run, RequestRoutes.IdOfRoute(call));
        await call.CheckConcernsAsync(request.File.Request.Request);
        return await call.Run.Grid.WithdrawAsync(request.Id, call.Run.Cancellation).OrEnd();
    }

    private static async Task<List<ChangeLine>> ChangesAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        return await ChangeLine.ListAsync(call.Run, key.Key, key.Policy);
    }

    private static async Task<OwnKey> ReadAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var policy = key.Policy;
        var approvers = new PolicyApprovers(
            policy,
            (await new ReadingContext().WithRevocationsAsync(call.Run.Grid, call.Run.Cancellation)).RevokedKeys
        );
        return new OwnKey(key.Key, policy.KeyId.ToString(), policy.Number)
        {
            Quorum = policy.Quorum,
            Approvers = [.. approvers.Able.Select(admin => $"{admin}")],
            QuorumProblem = approvers.Problem,
            Clients = [.. policy.Permissions.Where(grant => !policy.OnlyScreens(grant)).Select(grant => grant.Identity.Split('/')[^1])],
            Payees = policy.Rules is { } rules ? [.. ListedPayee.AllOf(rules)] : null,
            Prices =
            [
                .. (policy.Rules?.Prices ?? []).Select(price => new PriceLine(
                    price.Symbol,
                    $"{price.Worth}",
                    price.Worth.Symbol,
                    $"{price.Day:O}"
                )),
            ],
            Phones = [.. policy.OwnPasskeys.Select(phone => new PhoneLine($"{policy.Named(phone.Identity)}", phone.Origin, phone.Code))],
            Summary = [.. PolicySummary.Of(policy)],
        };
    }

    private static async Task<Page<KeyLimitsStatus>> LimitsAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        return key.Policy.Rules is { HasTotals: true }
            ? await call.Run.Grid.ListKeyLimitsAsync(new KeyLimitsQuery { Key = key.Key }, call.Run.Cancellation).OrEnd()
            : new Page<KeyLimitsStatus>([], null);
    }
}
