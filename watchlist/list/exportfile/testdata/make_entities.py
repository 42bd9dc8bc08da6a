"""Writes a small list with the followthemoney library, as another service would."""

import json

from followthemoney import model


def write(key, schema, **properties):
    entity = model.make_entity(schema)
    entity.id = key
    for name, value in properties.items():
        entity.add(name, value)
    print(json.dumps(entity.to_dict()))


write("passport", "Passport", holder="wanted", number="A0123456", country="Kosovo")
write("wanted", "Person", firstName="Ali", lastName="Specimen", name="Ali Specimen", topics="crime.traffick.human")
write("wife", "Person", name="Awa Specimen")
write("marriage", "Family", person="wanted", relative="wife", relationship="wife")
write("dead", "Person", name="Omar Specimen", topics="wanted", deathDate="2020-02")
write("delisted", "Person", name="Sidi Specimen", topics="sanction")
write("sanction", "Sanction", entity="delisted", endDate="2021-03-04")
write("minister", "Person", name="Demba Specimen", topics="role.pep")
