namespace VaultGrid.Client.Operations;

/// <summary>The operations of one resource, in the order of their declaration.</summary>
/// <param name="tag">Their tag in the OpenAPI document.</param>
internal sealed class OperationGroup(string tag)
{
    private readonly List<IOperation> _operations = [];

    public string Tag => tag;

    public IReadOnlyList<IOperation> Operations => _operations;

    public void Add(IOperation operation) => _operations.Add(operation);
}
