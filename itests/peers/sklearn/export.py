"""Trains models with scikit-learn. Writes NAME.onnx, an input NAME.json, and scikit-learn's answer NAME.expected."""
import json
import sys
from pathlib import Path

import numpy
from skl2onnx import to_onnx
from sklearn.cluster import KMeans
from sklearn.datasets import load_iris
from sklearn.ensemble import IsolationForest, RandomForestClassifier
from sklearn.linear_model import LinearRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

directory = Path(sys.argv[1])
iris = load_iris()
rows = iris.data.astype(numpy.float32)


def export(name, model, **outputs):
    onnx = to_onnx(model, rows[:1], target_opset={"": 17, "ai.onnx.ml": 3})
    (directory / f"{name}.onnx").write_bytes(onnx.SerializeToString())
    (directory / f"{name}.json").write_text(json.dumps(rows.tolist()))
    (directory / f"{name}.expected").write_text(json.dumps(outputs, default=lambda array: array.tolist()))


kmeans = make_pipeline(StandardScaler(), KMeans(3, random_state=1)).fit(rows)
export("kmeans", kmeans, label=kmeans.predict(rows), scores=kmeans.transform(rows))

forest = IsolationForest(n_estimators=20, random_state=1).fit(rows)
export("isolation", forest, label=forest.predict(rows)[:, None], scores=forest.decision_function(rows)[:, None])

linear = LinearRegression().fit(rows, iris.target)
export("linear", linear, variable=linear.predict(rows)[:, None])

classifier = RandomForestClassifier(10, random_state=1).fit(rows, iris.target_names[iris.target])
probabilities = [dict(zip(classifier.classes_, row)) for row in classifier.predict_proba(rows)]
export("classifier", classifier, output_label=classifier.predict(rows), output_probability=probabilities)
