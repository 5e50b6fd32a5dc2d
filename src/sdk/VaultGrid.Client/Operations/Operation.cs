using System.Runtime.CompilerServices;
using System.Text.Json;

namespace VaultGrid.Client.Operations;

/// <summary>
/// The one declaration of an operation. The client's request, the relay's endpoint, the OpenAPI document and the rights check follow from
/// it.
/// </summary>
/// <typeparam name="TArguments">The values of path, query and body; a tuple where there are several.</typeparam>
/// <typeparam name="TAnswer">The answer; it must be listed in <see cref="Json.VaultGridJson"/>.</typeparam>
internal sealed class Operation<TArguments, TAnswer> : IOperation
    where TArguments : notnull
    where TAnswer : notnull
{
    /// <summary>Adds an operation to a group. The name of its field is its id in the OpenAPI document.</summary>
    public Operation(OperationGroup group, [CallerMemberName] string field = "")
    {
        Id = JsonNamingPolicy.CamelCase.ConvertName(field);
        Tag = group.Tag;
        group.Add(this);
    }

    public string Id { get; }

    public string Tag { get; init; }

    public required string Summary { get; init; }

    public required Route<TArguments> Route { get; init; }

    /// <summary>The right that a call needs, and on what.</summary>
    public required Func<TArguments, Requirement> Needs { get; init; }

    /// <summary>Calls the method of <see cref="IVaultGrid"/> that carries it out. The client's method is generated from this.</summary>
    public required Func<IVaultGrid, TArguments, CancellationToken, Task<Outcome<TAnswer>>> Call { get; init; }

    public Audience Audience { get; init; }

    public bool CarriesRevocationLists { get; init; }

    /// <inheritdoc/>
    public bool IsOpenToAdmins { get; init; }

    public PaymentStep PaymentStep { get; init; }

    /// <summary>True where setting up a grid may begin with this operation: in a closed grid, the caller becomes its founder.</summary>
    public bool FoundsGrid { get; init; }

    Route IOperation.Route => Route;

    Type IOperation.AnswerType => typeof(TAnswer);

    Task<TResult> IOperation.AcceptAsync<TResult>(IOperationVisitor<TResult> visitor) => visitor.VisitAsync(this);
}
