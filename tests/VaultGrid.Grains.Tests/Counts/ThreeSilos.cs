using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Placement;
using VaultGrid.LocalGrid;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Counts;

/// <summary>Three silos on one PostgreSQL, each with an enclave and an account. They note which grains work for which account.</summary>
internal sealed class ThreeSilos(string database) : ISiloInside, IIncomingGrainCallFilter, IOutgoingGrainCallFilter
{
    /// <summary>Names an account in the context of a call, and so of all calls that follow from it.</summary>
    public const string Payer = "payer";

    private readonly List<WebApplication> _silos = [];

    /// <summary>The accounts to place, one on each silo.</summary>
    public required ImmutableArray<string> Accounts { get; init; }

    public ConcurrentQueue<(string Account, string Kind, GrainAddress Grain)> Calls { get; } = new();

    public IGrainFactory GrainsAt(string account) => SiloOf(account).GetRequiredService<IGrainFactory>();

    public async Task StartAsync(
        string configuration,
        IEnumerable<KeyValuePair<string, string>> settings,
        CancellationToken cancellationToken
    )
    {
        var all = settings.ToDictionary(setting => setting.Key, string? (setting) => setting.Value);
        for (var place = 0; place < Accounts.Length; place++)
        {
            var file = Path.ChangeExtension(configuration, $"{place}.json");
            await File.WriteAllTextAsync(
                file,
                PartOf(await File.ReadAllTextAsync(configuration, cancellationToken), place),
                cancellationToken
            );
            _silos.Add(SiloHost.Build(file, all, Attach));
            await _silos[place].StartAsync(cancellationToken);
        }
    }

    public Task Invoke(IOutgoingGrainCallContext context)
    {
        // What an account does by its timer has no caller.
        if (context.SourceContext is { GrainInstance: IWalletAccountGrain } source)
            RequestContext.Set(Payer, source.GrainId.Key.ToString());
        RequestContext.Remove(IPlacementDirector.PlacementHintKey);
        if (context.Grain is IWalletAccountGrain)
            RequestContext.Set(
                IPlacementDirector.PlacementHintKey,
                SiloOf(context.TargetId.Key.ToString()).GetRequiredService<ILocalSiloDetails>().SiloAddress
            );
        return context.Invoke();
    }

    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (RequestContext.Get(Payer) is string account && context.InterfaceMethod?.DeclaringType?.Assembly == typeof(IGridGrain).Assembly)
            Calls.Enqueue((account, context.Grain.GetType().Name, context.TargetContext.Address));
        return context.Invoke();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var silo in _silos)
            await silo.StopAsync(CancellationToken.None);
        foreach (var silo in _silos)
            await silo.DisposeAsync();
        _silos.Clear();
    }

    // A silo that a busy machine stalls must not be voted dead.
    private void Attach(IServiceCollection services) =>
        services
            .AddSingleton<IIncomingGrainCallFilter>(this)
            .AddSingleton<IOutgoingGrainCallFilter>(this)
            .Configure<Orleans.Configuration.ClusterMembershipOptions>(membership => membership.LivenessEnabled = false);

    private IServiceProvider SiloOf(string account) => _silos[Accounts.IndexOf(account)].Services;

    private string PartOf(string configuration, int place)
    {
        var file = JsonNode.Parse(configuration)!;
        var silo = file["VaultGrid"]!.AsObject();
        silo["Name"] = $"silo-{place}";
        silo["Storage"] = new JsonObject { ["Kind"] = "postgres", ["Connection"] = database };
        silo["Membership"] = new JsonObject { ["SiloPort"] = Testing.FreePort.Take(), ["GatewayPort"] = 0 };
        silo["Enclaves"] = new JsonArray(silo["Enclaves"]![place]!.DeepClone());
        if (place > 0)
        {
            silo.Remove("Relay");
            silo["Health"] = new JsonObject { ["Port"] = 0 };
        }

        return file.ToJsonString();
    }
}
