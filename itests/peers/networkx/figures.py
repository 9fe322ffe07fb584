"""Prints seeded graphs with the figures that networkx computes for them, one JSON object a line."""
import itertools
import json
import random
import sys

import networkx as nx


def lengths(graph, source, target):
    """The round trips of the eight shortest loopless paths."""
    if not nx.has_path(graph, source, target):
        return []
    paths = itertools.islice(nx.shortest_simple_paths(graph, source, target, "millis"), 8)
    return [nx.path_weight(graph, path, "millis") for path in paths]


def pairs(groups, least):
    return sum(len(group) * (len(group) - 1) // 2 for group in groups if len(group) >= least)


def joined_pairs(graph):
    return pairs(nx.connected_components(graph), 2)


def redundant_pairs(graph):
    return pairs(nx.biconnected_components(graph), 3)


def generate(seed):
    rng = random.Random(seed)
    size = rng.randint(5, 60)
    if seed % 3 == 0:
        graph = nx.barabasi_albert_graph(size, rng.randint(1, 4), seed)
    elif seed % 3 == 1:
        graph = nx.gnp_random_graph(size, rng.uniform(0.5, 4) / size, seed)
    else:
        graph = nx.watts_strogatz_graph(size, rng.choice([2, 4]), 0.2, seed)
    longest = rng.choice([2, 100])
    for _, _, link in graph.edges(data=True):
        link["millis"] = rng.randint(1, longest)
    return graph


def figures(graph):
    hops = [n for _, row in nx.all_pairs_shortest_path_length(graph) for n in row.values() if n > 0]
    return {
        "nodes": len(graph),
        "links": list(graph.edges(data="millis")),
        "lengths": lengths(graph, 0, len(graph) - 1),
        "joined_pairs": joined_pairs(graph),
        "redundant_pairs": redundant_pairs(graph),
        "cut_vertices": list(nx.articulation_points(graph)),
        "largest_component": max(map(len, nx.connected_components(graph))),
        "clustering": nx.average_clustering(graph),
        "mean_path_length": sum(hops) / max(1, len(hops)),
    }


if __name__ == "__main__":
    first, count = map(int, sys.argv[1:])
    for number in range(first, first + count):
        print(json.dumps({"seed": number, **figures(generate(number))}))
