"""Uses a client that openapi-python-client generated. Arguments: the node's URL, its CA file, a portrait."""

import datetime
import importlib
import io
import os
import pkgutil
import ssl
import sys

import vigie_client
from vigie_client import models
from vigie_client.api.entries import create_entry
from vigie_client.api.faces import add_face, get_face_photo
from vigie_client.api.match import match
from vigie_client.types import File

url, ca_file, portrait = sys.argv[1:]
modules = [importlib.import_module(m.name) for m in pkgutil.walk_packages(vigie_client.__path__, "vigie_client.")]
assert len(modules) > 300, len(modules)


def connect(token):
    return vigie_client.AuthenticatedClient(url, token=token, verify_ssl=ssl.create_default_context(cafile=ca_file))


def search(client, photo, reason="generated client"):
    probe = models.MatchRequest.from_dict({"purpose": "investigation", "reason": reason})
    return match.sync(client=client, body=models.MatchFilesBody(probe=probe, photo=[File(io.BytesIO(photo))]))


def in_days(days):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days)).isoformat()


admin = connect(os.environ["VIGIE_KEY"])
with open(portrait, "rb") as f:
    jpeg = f.read()
entry = create_entry.sync(client=admin, body=models.EntryInput.from_dict({
    "category": "smuggler", "action": "locate", "names": [{"kind": "primary", "full": "Specimen PYTHON"}], "specimen": True,
    "legal_basis": "test", "offence": "test", "case_reference": "TEST-1",
    "issued": in_days(-1), "review_by": in_days(100), "expires_at": in_days(200),
}))
assert isinstance(entry, models.EntryWritten), entry

# These files have neither a name nor a content type.
face = add_face.sync(entry.id, client=admin, body=models.AddFaceFilesBody(photo=File(io.BytesIO(jpeg))))
assert isinstance(face, models.FaceWritten), face
lead = search(admin, jpeg)
assert isinstance(lead, models.Lead) and [c.entry_id for c in lead.candidates] == [entry.id], lead

photo = get_face_photo.sync(entry.id, face.face.id, client=admin)
assert isinstance(photo, File) and photo.payload.read(2) == b"\xff\xd8", photo

assert search(admin, b"this is a text, and no picture").code == "image_unsupported"
assert search(admin, jpeg, reason="a bell \a rings").status == 422
stranger = connect("wrong")
assert any(search(stranger, b"x").status == 429 for _ in range(200))
