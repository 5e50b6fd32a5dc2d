using System.CommandLine;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// What names things for who reads a request: the policy that it is for, and what owners call their contracts' functions (ERC-7730), as far
/// as the policy has approved that by hash.
/// </summary>
internal sealed class NamesInput
{
    private readonly Option<string?> _policy = new("--policy")
    {
        Description = "The key's policy: its tokens and lists name what is paid, and to whom",
        HelpName = "FILE",
    };

    private readonly Option<string[]> _descriptors = new("--descriptor")
    {
        Description = "What a contract's owner calls its functions (ERC-7730); the policy has the file's hash; may be given again",
        HelpName = "FILE",
        DefaultValueFactory = _ => [],
    };

    public IEnumerable<Option> All => [_policy, _descriptors];

    /// <summary>The names; those that everybody knows where no policy is given.</summary>
    public KnownNames Read(Invocation run, RequestDocument request)
    {
        var files = run.Get(_descriptors);
        if (run.Get(_policy) is not { } path)
            return files.Length == 0
                ? KnownNames.Usual
                : throw CommandEndedException.Usage("--descriptor needs --policy: it says which descriptors are approved");
        var policy = PolicyFile.Read(path);
        if (policy.Hash() != request.Request.Policy)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.PolicySuperseded, $"{path} is not the policy that the request is for ({request.Request.Policy})")
            );
        var approved = policy.Rules?.Descriptors ?? [];
        var names = KnownNames.Of(policy);
        return names with { Book = names.Book.With(new DescriptorFiles(files, approved).Read()) };
    }
}
