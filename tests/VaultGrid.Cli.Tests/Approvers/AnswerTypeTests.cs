using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using VaultGrid.Cli.Approvers;
using VaultGrid.Client;

namespace VaultGrid.Cli.Tests.Approvers;

/// <summary>
/// The pages' types follow the approver's answers, so that <c>eng/lint</c> finds a page that reads a member which is gone.
/// </summary>
public sealed class AnswerTypeTests
{
    private const string Generated = "src/people/VaultGrid.WebConsole/answers.d.ts";

    private static readonly Type[] Numbers = [typeof(int), typeof(long), typeof(uint), typeof(ulong), typeof(double)];

    private readonly SortedDictionary<string, string> _interfaces = new(StringComparer.Ordinal);

    [Fact]
    public async Task Types_of_the_pages_are_those_of_the_answers()
    {
        foreach (var answer in typeof(ApproverJson).CustomAttributes.Where(one => one.AttributeType == typeof(JsonSerializableAttribute)))
            _ = TypeOf((Type)answer.ConstructorArguments[0].Value!);
        var types = string.Join('\n', _interfaces.Values.Prepend("// Generated from ApproverAnswers.cs by `make docs`.\n"));

        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == "docs")
            await File.WriteAllTextAsync(Repository.PathOf(Generated), types, TestContext.Current.CancellationToken);
        Assert.Equal(types, await File.ReadAllTextAsync(Repository.PathOf(Generated), TestContext.Current.CancellationToken));
    }

    private string TypeOf(Type declared)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        var info = ApproverJson.Pages.GetTypeInfo(type)!;
        return info.Kind switch
        {
            JsonTypeInfoKind.Enumerable => $"{TypeOf(info.ElementType!)}[]",
            JsonTypeInfoKind.Object when type.IsGenericType => $"{{ items: {TypeOf(type.GenericTypeArguments[0])}[]; next?: string }}",

            // The grid's own answers have their types in the SDK for Node.js. No typed page reads these.
            JsonTypeInfoKind.Object when type == typeof(ScreeningStatus) || type == typeof(KeyFreezes) => "object",
            JsonTypeInfoKind.Object => Declare(type.Name, info),
            _ when type == typeof(bool) => "boolean",
            _ when type == typeof(System.Text.Json.Nodes.JsonNode) => "object",
            _ => Numbers.Contains(type) ? "number" : "string",
        };
    }

    private string Declare(string name, JsonTypeInfo info)
    {
        if (_interfaces.TryAdd(name, ""))
        {
            var members = info.Properties.Select(member =>
                $"  {member.Name}{(member.IsGetNullable ? "?" : "")}: {TypeOf(member.PropertyType)};\n"
            );
            _interfaces[name] = $"export interface {name} {{\n{string.Concat(members)}}}\n";
        }

        return name;
    }
}
