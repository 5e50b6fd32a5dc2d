using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace VaultGrid.Client.Generator;

/// <summary>The <c>Call</c> of one operation in the table.</summary>
/// <param name="Operation">The field that declares the operation.</param>
/// <param name="Method">The interface's method that it calls; null if it does anything else.</param>
/// <param name="Arguments">The operation's arguments, written with the method's parameters; null if they can't be.</param>
internal sealed record OperationCall(IFieldSymbol Operation, IMethodSymbol? Method, string? Arguments)
{
    public static bool MayBe(SyntaxNode node) =>
        node is AssignmentExpressionSyntax { Left: IdentifierNameSyntax { Identifier.Text: "Call" }, Parent: InitializerExpressionSyntax };

    /// <summary>Null if the assignment is not in an operation's declaration.</summary>
    public static OperationCall? Read(SyntaxNode node, SemanticModel model, CancellationToken cancellationToken)
    {
        if (
            node.FirstAncestorOrSelf<VariableDeclaratorSyntax>() is not { } declared
            || model.GetDeclaredSymbol(declared, cancellationToken) is not IFieldSymbol { Type.MetadataName: "Operation`2" } field
        )
            return null;
        return
            ((AssignmentExpressionSyntax)node).Right is LambdaExpressionSyntax { ExpressionBody: { } body } lambda
            && model.GetSymbolInfo(lambda, cancellationToken).Symbol is IMethodSymbol { Parameters: [_, var arguments, _] }
            && model.GetOperation(body, cancellationToken) is IInvocationOperation invocation
            ? new(field, invocation.TargetMethod, Invert(arguments, invocation))
            : new(field, null, null);
    }

    private static string? Invert(IParameterSymbol arguments, IInvocationOperation invocation)
    {
        // The last parameter is the cancellation token.
        var passed = invocation.Arguments.Where(one => one.Parameter!.Ordinal < invocation.Arguments.Length - 1).ToList();
        if (passed is [])
            return arguments.Type.Name == "Done" ? "default" : null;
        if (passed is [var only] && IsWhole(only.Value))
            return NameOf(only);
        if (arguments.Type is not INamedTypeSymbol { IsTupleType: true } tuple || tuple.TupleElements.Length != passed.Count)
            return null;

        // By element, not by position: two strings in another order would compile.
        var names = tuple.TupleElements.Select(element =>
            passed.Find(one => IsElement(one.Value, element)) is { } from ? NameOf(from) : null
        );
        return names.Contains(null) ? null : $"({string.Join(", ", names)})";

        bool IsWhole(IOperation? value) => value is IParameterReferenceOperation { Parameter.Ordinal: 1 };

        bool IsElement(IOperation value, IFieldSymbol element) =>
            value is IFieldReferenceOperation read
            && IsWhole(read.Instance)
            && read.Field.CorrespondingTupleField?.Name == element.CorrespondingTupleField!.Name;
    }

    private static string NameOf(IArgumentOperation argument) => $"@{argument.Parameter!.Name}";
}
