namespace VaultGrid.Cli.Help;

/// <summary>
/// Completion for shells. A script holds all words itself, so a tab starts no process; where it has none, the shell offers files.
/// </summary>
internal static class CompletionScript
{
    public static string Bash(Command root) =>
        $$"""
            _vaultgrid_words() {
              case "$1" in
            {{string.Join('\n', Words(root).Select(entry => $"    '{entry.After}') echo '{entry.Words}' ;;"))}}
                *) return 1 ;;
              esac
            }

            _vaultgrid() {
              local at=vaultgrid i words typed=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD-1]}
              for ((i = 1; i < COMP_CWORD; i++)); do
                if _vaultgrid_words "$at ${COMP_WORDS[i]} -" >/dev/null; then at="$at ${COMP_WORDS[i]}"; fi
              done
              if [[ $typed == -* ]]; then
                words="$(_vaultgrid_words "$at -") {{Common(root)}}"
              elif [[ $before == --* ]]; then
                words=$(_vaultgrid_words "$at $before")
              else
                words=$(_vaultgrid_words "$at")
              fi
              COMPREPLY=($(compgen -W "$words" -- "$typed"))
            }

            complete -o default -F _vaultgrid vaultgrid
            """;

    public static string Zsh(Command root) =>
        $"(( $+functions[compdef] )) || {{ autoload -Uz compinit && compinit; }}\nautoload -Uz bashcompinit && bashcompinit\n{Bash(root)}";

    private static string Common(Command root) =>
        string.Join(' ', root.Options.Where(option => option.Recursive).Select(option => option.Name));

    // After a command come its subcommands, after "command -" its options, after "command --option" that option's values.
    private static IEnumerable<(string After, string Words)> Words(Command root)
    {
        foreach (var command in root.Walk())
        {
            var name = command.FullName();
            var next = command.Arguments is [var only]
                ? only.Choices()
                : [.. command.Subcommands.Where(below => !below.Hidden).Select(below => below.Name)];
            if (next.Count > 0)
                yield return (name, string.Join(' ', next));
            yield return (
                $"{name} -",
                string.Join(' ', command.Options.Where(option => !option.Recursive && !option.Hidden).Select(option => option.Name))
            );
            foreach (var option in command.Options.Where(option => option.TakesValue() && option.Choices().Count > 0))
                yield return ($"{name} {option.Name}", string.Join(' ', option.Choices()));
        }
    }
}
