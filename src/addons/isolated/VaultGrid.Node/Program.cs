using VaultGrid.Node;

return NodeCommand.Run(args);
