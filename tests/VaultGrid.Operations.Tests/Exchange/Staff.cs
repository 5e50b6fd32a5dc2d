namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>The grid's administrators and its operator. They do what the manual says, and know nothing of the ledger.</summary>
internal sealed class Staff(ExchangeSite site)
{
    private readonly List<LocalAdmin> _admins = [.. site.Grid.Ceremony.Admins];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IVaultGrid Grid => site.Grid.Client;

    /// <summary>Two administrators approve each request for a signature that waits.</summary>
    public async Task ApproveInboxAsync()
    {
        var query = new RequestQuery { State = "open", Limit = PageQuery.LimitMax };
        foreach (var open in (await ExchangeSite.AskAsync(() => Grid.ListRequestsAsync(query, Token))).Items)
        {
            if (await FetchAsync(open.RequestId) is not { Request: SignRequest } request)
                continue;
            foreach (var admin in _admins.Take(2))
                await ApproveAsync(request, admin);
        }
    }

    public async Task RejectAsync(RequestId id)
    {
        var no = _admins[0].Reject((await FetchAsync(id))!, "not today");
        await ExchangeSite.AskAsync(() => Grid.RejectAsync(id, new RequestRejection(no.Certificate, no.Signature, no.Reason), Token));
    }

    /// <summary>An administrator approves a request, and then loses their certificate.</summary>
    public async Task RevokeAnApproverOfAsync(RequestId id)
    {
        var leaving = _admins[0];
        await ApproveAsync((await FetchAsync(id))!, leaving);
        _admins.Remove(leaving);
        Assert.Null(site.Grid.Ceremony.Revoke(leaving.Certificate.Identity).Refusal);
        await PublishAsync();
    }

    /// <summary>The same rules under the next number.</summary>
    public async Task ChangePolicyAsync()
    {
        var (policy, requests) = (site.Policy, site.Grid.Requests);
        var next = policy with { Number = policy.Number + 1, Predecessor = policy.Hash() };
        var request = RequestDocument.Of(
            new ChangePolicyRequest
            {
                Id = LocalRequests.NewId(),
                Cluster = ExchangeSite.Cluster,
                Policy = policy.Hash(),
                Revocations = requests.Revocations,
                Expires = requests.Expires,
                Purpose = $"policy {next.Number}",
                Key = site.Accounts[ExchangeSite.Gas].Key!.Value,
                NextPolicy = next.Hash(),
                Replaces = policy.Hash(),
            }
        );
        List<Approval> approvals = [.. _admins.Take(2).Select(admin => admin.Approve(request))];
        var status = await ExchangeSite.AskAsync(() => requests.ExecuteAsync(request, next.ToUtf8(), approvals, Token));
        Assert.True(status.State == "done", $"{status.State}: {status.Refusal}");
        site.Policy = next;
    }

    /// <summary>No account has had an alarm, except for a refill. Asked before each restore too, which forgets events.</summary>
    public async Task CheckAlarmsAsync()
    {
        var query = new EventQuery { Types = [EventTypes.AlarmRaised], Limit = PageQuery.LimitMax };
        var alarms = await Wait.ForAsync(
            "the feed answers",
            async () => (await site.Grid.Client.Events.ListAsync(query, Token)).Is(out var page, out _) ? page : null,
            ExchangeSite.Patience
        );
        Assert.DoesNotContain(alarms.Items, alarm => alarm.Account is not null && alarm.Data.Alarm!.Kind != "database");
    }

    /// <summary>Stops the silos, restores a backup of their database, and starts them.</summary>
    public async Task RestoreAsync(int backup)
    {
        await CheckAlarmsAsync();
        await Task.WhenAll(site.Grid.Silos.Append(site.Grid.Relay).Select(process => process.KillAsync()));
        await site.Database.RestoreAsync(backup);
        await site.Grid.StartSiloAsync(Token);
        await PublishAsync();

        // A silo is ready a moment before the others reach its node.
        await Wait.WhileFaultyAsync(
            "all nodes have the lists",
            async () => (await Grid.SynchroniseAsync(ExchangeSite.Cluster, Token)).Refusal,
            ExchangeSite.Patience,
            TimeSpan.FromSeconds(1)
        );
    }

    /// <summary>Runs <c>vaultgrid wallet repair</c> until the database is refilled.</summary>
    public Task RepairAsync()
    {
        var ceremony = site.Grid.Ceremony;
        string[] command =
        [
            $"VAULTGRID_CONTEXT={Path.Combine(site.Folder, "context.json")}",
            $"VAULTGRID_GRID={site.Grid.Address}",
            $"VAULTGRID_AUTHORITIES={ceremony.AuthoritiesFile}",
            $"VAULTGRID_PINS={ceremony.PinsFile}",
            $"VAULTGRID_CLIENT_CERT={ceremony.ClientCertificateFile}",
            $"VAULTGRID_CLIENT_KEY={ceremony.ClientKeyFile}",
            $"VAULTGRID_PASSPHRASE_FILE={ceremony.PassphraseFile}",
            .. new[] { LocalProgram.Find(LocalProgram.Cli), "wallet", "repair" },
        ];
        return Wait.WhileFaultyAsync(
            "wallet repair succeeds",
            async () =>
            {
                await StartDeadSilosAsync();
                return await Command.RunAsync("env", command) is { ExitCode: not 0 } failed ? failed : null;
            },
            ExchangeSite.Patience,
            TimeSpan.FromSeconds(1)
        );
    }

    // The repair needs every node. A silo that starved was declared dead and has exited, so its service manager would start it again.
    private async Task StartDeadSilosAsync()
    {
        foreach (var silo in site.Grid.Silos.Where(silo => !silo.IsRunning))
        {
            var log = await File.ReadAllTextAsync(silo.LogFile, Token);
            Assert.True(log.Contains("told I am dead", StringComparison.Ordinal), $"{silo.Name} has crashed: {silo.Tail()}");
            await site.Grid.StartSiloAsync(silo, Token);
        }
    }

    private Task<AuthoritiesPublished> PublishAsync() =>
        ExchangeSite.AskAsync(() => Grid.PublishAuthoritiesAsync(site.Grid.Ceremony.Bundle(), Token));

    // Null where it has been closed meanwhile, and for a client's own call.
    private async Task<RequestDocument?> FetchAsync(RequestId id) =>
        await ExchangeSite.AskAsync(() => Grid.GetRequestAsync(id, Token)) is { State: "open", Request: { IsEmpty: false } bytes }
        && RequestDocument.Parse(bytes.Span).Is(out var request, out _)
            ? request
            : null;

    private async Task ApproveAsync(RequestDocument request, LocalAdmin admin)
    {
        var yes = admin.Approve(request);
        var answer = await ExchangeSite.TryAsync(() =>
            Grid.ApproveAsync(request.Request.Id, new RequestApproval(yes.Certificate, yes.Signature), Token)
        );
        if (answer.Refusal is { Code: not RefusalCode.ApprovalDuplicate } refusal)
            Assert.True(await FetchAsync(request.Request.Id) is null, $"{request.Request.Purpose}: {refusal}");
    }
}
