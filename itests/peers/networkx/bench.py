"""Reads `link A B MILLIS`, `paths A B` and `health`. Prints the result and the milliseconds of each query."""
import sys
import time

sys.dont_write_bytecode = True

import networkx as nx
from figures import joined_pairs, lengths, redundant_pairs

graph = nx.Graph()
for line in sys.stdin.readlines():
    verb, *words = line.split()
    numbers = [int(word) for word in words]
    if verb == "link":
        graph.add_edge(numbers[0], numbers[1], millis=numbers[2])
        continue
    start = time.perf_counter()
    result = lengths(graph, *numbers) if verb == "paths" else [joined_pairs(graph), redundant_pairs(graph)]
    print(",".join(map(str, result)), (time.perf_counter() - start) * 1000)
