import { evmAddressIn } from './ethereum.js';

/** The tokens that enclaves know by themselves, written as a policy's `tokens` are. */
export const builtInTokens = [
    'eip155:1/0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48 USDC 6',
    'eip155:1/0xdAC17F958D2ee523a2206206994597C13D831ec7 USDT 6',
    'eip155:1/0x6B175474E89094C44Da98b954EedeAC495271d0F DAI 18',
    'eip155:1/0x2260FAC5E5542a773Aa44fBCfeDf7C193bc2C599 WBTC 8',
    'eip155:1/0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2 WETH 18',
    'eip155:10/0x0b2C639c533813f4Aa9D7837CAf62653d097Ff85 USDC 6',
    'eip155:10/0x4200000000000000000000000000000000000006 WETH 18',
    'eip155:137/0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359 USDC 6',
    'eip155:8453/0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913 USDC 6',
    'eip155:8453/0x4200000000000000000000000000000000000006 WETH 18',
    'eip155:42161/0xaf88d065e77c8cC2239327C5EDb3A432268e5831 USDC 6',
    'eip155:42161/0x82aF49447D8a07e3bd95BD0d56f35241523fBab1 WETH 18',
    'eip155:11155111/0x1c7D4B196Cb0C7B01d743Fbc6116a902379C7238 USDC 6',
];

export interface Token {
    chain: string;
    /** In lower case. */
    contract: string;
    symbol: string;
    decimals: number;
}

/** The built-in tokens, and the others that a policy's rules name. Of its `tokenNames`, those count whose symbol is still free. */
export function tokensOf(policyTokens: string[] = [], names: string[] = []): Token[] {
    const tokens = new Map<string, Token>();
    const add = (token: Token) => tokens.has(`${token.chain}/${token.contract}`) || tokens.set(`${token.chain}/${token.contract}`, token);
    [...builtInTokens, ...policyTokens].flatMap(tokenIn).forEach(add);
    const isTaken = (named: Token) => [...tokens.values()].some((token) => token.chain === named.chain && isCalled(token, named.symbol));
    for (const named of names.flatMap(tokenIn)) if (!isTaken(named)) add(named);
    return [...tokens.values()];
}

function tokenIn(line: string): Token[] {
    const [, chain, contract, symbol, decimals] = /^(eip155:\d+)\/(0x\w{40}) (\S+) (\d+)$/.exec(line) ?? [];
    return contract ? [{ chain: chain!, contract: contract.toLowerCase(), symbol: symbol!, decimals: Number(decimals) }] : [];
}

// Tether writes USDT with a tugrik sign on some chains.
const plain = (symbol: string): string => symbol.replaceAll('\u20ae', 'T').toUpperCase();

export const isCalled = (token: Token, name: string): boolean =>
    plain(token.symbol) === plain(name) || token.contract === evmAddressIn(name);
