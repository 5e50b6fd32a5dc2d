using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using VaultGrid.Chain;
using VaultGrid.Cli.Keys;
using static VaultGrid.Cli.Guides.GridFile;

namespace VaultGrid.Cli.Guides;

/// <summary>Reads the chains, accounts and trial of <c>grid.json</c>, so that a mistake shows before the first step.</summary>
internal static partial class WalletMembers
{
    private static readonly JsonSerializerOptions AsSilosRead = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(allowIntegerValues: false) },
    };

    public static DescribedWallet Read(Written written)
    {
        var chains = (written.Chains ?? []).Select(chain => ChainOf(NameIn("chains", chain.Key), chain.Value)).ToList();
        if (chains.DistinctBy(chain => chain.Settings.ChainName().Value).Count() < chains.Count)
            throw Wrong("chains", "has one chain twice: list all its blockchain nodes under one name");
        var accounts = (written.Accounts ?? [])
            .Select(account => AccountOf(NameIn("accounts", account.Key), account.Value, chains))
            .ToList();
        if (accounts.DistinctBy(account => (account.Chain.Name, account.Path)).Count() < accounts.Count)
            throw Wrong("accounts", "has two with one address: give each further account on a chain a 'path'");

        var wallet = new DescribedWallet(chains, accounts, written.Trial is { } trial ? TrialOf(trial, accounts) : null);
        if (accounts.Find(account => !MaySign(wallet, account)) is { } outside)
            throw Wrong($"accounts.{outside.Name}.path", $"is outside the key's paths, {string.Join(" and ", wallet.Paths)}");
        return wallet;
    }

    private static bool MaySign(DescribedWallet wallet, DescribedAccount account) =>
        account.Path is not { } path
        || PolicyInputs
            .ReadPaths(wallet.Paths)
            .Any(pattern => account.Chain.Settings.IsBitcoin ? pattern.AllowsAbove(path) : pattern.Allows(path));

    private static string NameIn(string member, string name) =>
        Name().IsMatch(name) ? name : throw Wrong(member, "takes names of a-z, 0-9 and '-'");

    private static DescribedChain ChainOf(string name, JsonObject? written)
    {
        var member = $"chains.{name}";
        ChainSettings settings;
        try
        {
            settings = written.Deserialize<ChainSettings>(AsSilosRead) ?? throw Wrong(member, "has no settings");
        }
        catch (JsonException unfit)
        {
            throw Wrong($"{member}{unfit.Path?.TrimStart('$')}", "is unknown, repeated, or not of the expected type");
        }

        if (settings.Fault() is { } fault)
            throw Wrong($"'{member}': {fault.Detail}");
        if (settings.Nodes.Any(node => node.Url is not { UserInfo: "", Query: "" } url || ApiKey().IsMatch(url.AbsolutePath)))
            throw Wrong(
                member,
                "has a Url with a password or key, and this file is passed around: name a CredentialsFile, or add the key on the hosts"
            );
        return new DescribedChain(name, written!, settings);
    }

    private static DescribedAccount AccountOf(string name, WrittenAccount? written, List<DescribedChain> chains)
    {
        var chain = chains.Find(each => each.Name == written?.Chain) ?? throw Wrong($"accounts.{name}.chain", "names one of the 'chains'");
        var path = written!.Path is { } text ? DerivationPath.Parse(text).OrEnd($"grid.json: 'accounts.{name}.path'") : null;
        return new DescribedAccount(name, chain, path);
    }

    private static DescribedTrial TrialOf(WrittenTrial written, List<DescribedAccount> accounts)
    {
        var account = accounts.Find(each => each.Name == written.Account) ?? throw Wrong("trial.account", "names one of the 'accounts'");
        var family = ChainFamilies.Of(account.Chain.Settings.ChainName().Value).Value;
        _ = family.ReadAddress(written.To).OrEnd("grid.json: 'trial.to'");
        if (!Amount().IsMatch(written.Amount ?? ""))
            throw Wrong("trial.amount", "is an amount of the chain's coin, such as \"0.001\"");
        return new DescribedTrial(account, written.Sweeper ?? throw Wrong("trial.sweeper", "is missing"), written.To!, written.Amount!);
    }

    [GeneratedRegex(@"^[a-z0-9][a-z0-9-]{0,63}\z")]
    private static partial Regex Name();

    [GeneratedRegex(@"^(?=.*[1-9])[0-9]+(\.[0-9]{1,8})?\z")]
    private static partial Regex Amount();

    // Providers put their keys into the path.
    [GeneratedRegex("[^/]{20}")]
    private static partial Regex ApiKey();

    internal sealed record WrittenAccount(string? Chain, string? Path);

    internal sealed record WrittenTrial(string? Account, string? Sweeper, string? To, string? Amount);
}
