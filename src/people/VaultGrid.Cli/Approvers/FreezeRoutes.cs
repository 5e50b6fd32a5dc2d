using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvers;

/// <summary>Freezes a key on one administrator's signature, and asks its quorum to lift that.</summary>
internal static class FreezeRoutes
{
    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}/freezes", async call => await AskAsync(call.Run, await AdministeredKeys.OfRouteAsync(call)));
        routes.Post("/console/api/keys/{key}/freeze", FreezeAsync);
        routes.Post("/console/api/keys/{key}/lift", LiftAsync);
        routes.Get("/console/api/keys/{key}/payments", async call => new Page<PaymentStatus>(
            await OpenPayments.OfKeyAsync(call.Run, (await AdministeredKeys.OfRouteAsync(call)).Key),
            null
        ));
    }

    private static Task<KeyFreezes> AskAsync(Invocation run, NamedKey key) =>
        run.Grid.GetFreezesAsync(key.Cluster, key.Key, run.Cancellation).OrEnd();

    private static async Task<FreezeOutcome> FreezeAsync(ApproverCall call)
    {
        var (key, receipts) = await KeyFreezing.FreezeAsync(
            call.Run,
            new KeyReference.Shared(AdministeredKeys.HashOfRoute(call)),
            call.Person,
            () => AdministeredKeys.OfRouteAsync(call),
            found => Sign(call, found)
        );
        if (key.IsHearsay)
            return new FreezeOutcome(StopsSigning: false, KeyFreezing.Unproved);
        return new FreezeOutcome(receipts.StopsSigning, receipts.Summary, key.Policy.KeyId.ToString())
        {
            Confirmed = string.Join(", ", receipts.Confirmed),
            Unconfirmed = string.Join(", ", receipts.Unconfirmed.Select(holder => holder.Node)),
        };
    }

    private static KeyFreeze Sign(ApproverCall call, KeyToFreeze key)
    {
        var draft = key.Date(call.Run, KeyFreeze.Draft(key.Key, key.Policy, call.Reason(), call.OptionalText("client")).OrEnd(), call.Now);
        var freeze = draft with { Certificate = call.Person.Der, Signature = call.Sign(draft.Statement()) };
        call.Run.Screen.Progress($"{call.Person.Identity} signed a freeze of the key {key.Key}");
        return freeze;
    }

    private static async Task<FiledProposal> LiftAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var client = call.OptionalText("client");
        var freeze = (await AskAsync(call.Run, key)).Items.FirstOrDefault(one => one.Client == client)
            ?? throw CommandEndedException.Refused(new Refusal(RefusalCode.StateConflict, "the grid knows no such freeze any more"));
        return await call.ProposeAsync(key, KeyActions.Lift(key.Key, freeze));
    }
}
